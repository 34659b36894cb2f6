#include "prover/tools/trusted_setup/verify_powers.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/size.h"
#include "prover/job.h"
#include "prover/math/msm/msm.h"
#include "prover/math/ntt/roots.h"
#include "prover/math/parallel/loops.h"
#include "prover/tools/trusted_setup/powers_chain.h"
#include "prover/tools/trusted_setup/powers_contributions.h"
#include "prover/tools/trusted_setup/powers_sections.h"

// All checks of points use the polynomials p_d(X) = 1 + rho X + ... + (rho X)^(d - 1) for one
// random rho. Their coefficients and their values have closed forms, so each piece can be checked
// alone. Wrong points pass only if rho is a root of a polynomial of a degree below 2^29.
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using circom::PtauLayout;
using math::AffinePoint;
using math::Fr;
using math::JacobianPoint;
using math::Uint256;

// Returns first, first * ratio, first * ratio^2, and so on.
std::vector<Fr> progression(Fr first, const Fr& ratio, std::size_t count) {
  std::vector<Fr> terms(count);
  for (Fr& term : terms) term = std::exchange(first, first * ratio);
  return terms;
}

// Returns the values of p_d(x) = ((rho x)^d - 1) / (rho x - 1) at `count` points of a coset, from
// its point `first` on.
std::vector<Fr> values_on_coset(const Fr& rho, std::uint64_t d, const Coset& coset,
                                std::size_t first, std::size_t count) {
  const Fr root = math::root_of_order(coset.log);
  const Fr start = rho * coset.shift * root.power(first);
  std::vector<Fr> values = progression(start, root, count), scratch(count);
  for (Fr& value : values) value -= Fr::one();
  math::invert_batch<Fr>(values, scratch);
  const Fr ratio = root.power(d);
  Fr raised = start.power(d);
  for (Fr& value : values) value *= std::exchange(raised, raised * ratio) - Fr::one();
  return values;
}

class PowersVerifier {
 public:
  PowersVerifier(const PtauLayout& layout, const PieceReader& reader,
                 const PowersContribution& last, const Job& job)
      : layout_(layout),
        reader_(reader),
        last_(last),
        job_(job),
        rho_(Fr::random(job.random)),
        meter_(job.progress,
               static_cast<double>(powers_bytes(layout.power)) * (layout.has_bases() ? 3 : 1)) {}

  // Returns the hash of the last response and the powers: the challenge for the next contributor.
  base::Result<TranscriptHash> run() {
    next_challenge_.add(last_.response);
    ZKP_CHECK(for_each_section(layout_.power, [&](const auto& section) { return check(section); }));
    return next_challenge_.finish();
  }

 private:
  template <class Params>
  base::Status check(const PowersSection<Params>& section) {
    ZKP_TRY(const auto at_tau, evaluate_with_powers(section));
    ZKP_CHECK(check_start(section));
    if (!section.has_bases()) return {};
    ZKP_CHECK(check_ratio(section, at_tau.back()));
    for (std::size_t log = 0; layout_.has_bases() && log < at_tau.size(); ++log) {
      ZKP_TRY(const auto by_basis, evaluate_with_basis(section, log));
      if (by_basis != at_tau[log] && !is_next_term(section, log, by_basis + -at_tau[log])) {
        return invalid_powers(fmt::format("section {} is not the Lagrange bases of section {}",
                                          section.bases_id(), section.id));
      }
    }
    return {};
  }

  // The largest basis of section 12 has one point more than there are powers. It is made with
  // infinity for the missing power, or with the true power if it was cut from a larger file.
  // Returns whether `term` is that power's term of p_d(tau).
  template <class Params>
  [[nodiscard]] bool is_next_term(const PowersSection<Params>& section, std::size_t log,
                                  const JacobianPoint<Params>& term) const {
    if (std::size_t{1} << log <= section.count) return false;
    const auto last = JacobianPoint<Params>::from_affine(point_at(section, section.count - 1));
    return differ_by_tau({(last * rho_.power(section.count)).to_affine(), term.to_affine()});
  }

  // Returns p_d(tau) times the section's first point for each domain. d is the size of the domain,
  // or the number of powers if that is smaller.
  template <class Params>
  base::Result<std::vector<JacobianPoint<Params>>> evaluate_with_powers(
      const PowersSection<Params>& section) {
    using Point = AffinePoint<Params>;
    std::vector<JacobianPoint<Params>> sums;
    auto sum = JacobianPoint<Params>::infinity();
    const auto add_piece = [&](std::span<const Point> points, std::size_t first) {
      base::Status added;
      math::parallel::invoke([&] { next_challenge_.add_points(points); },
                             [&] {
                               const auto factors =
                                   progression(rho_.power(first), rho_, points.size());
                               added = add_products(sum, points, factors, "powers");
                             });
      return added;
    };
    for (std::size_t log = 0, first = 0; log <= section.largest_log2(); ++log) {
      const std::size_t end = std::min(std::size_t{1} << log, section.count);
      ZKP_CHECK(
          reader_.read_points<Point>({layout_.file, section.id, first, end - first}, add_piece));
      sums.push_back(sum);
      first = end;
    }
    return sums;
  }

  // Computes the same from the values of p_d and the Lagrange basis, with d as large as the domain.
  template <class Params>
  base::Result<JacobianPoint<Params>> evaluate_with_basis(const PowersSection<Params>& section,
                                                          std::size_t log) {
    using Point = AffinePoint<Params>;
    const std::uint64_t d = std::uint64_t{1} << log;
    auto sum = JacobianPoint<Params>::infinity();
    std::size_t begin = base::to_size(section.basis_offset(log) / sizeof(Point));
    for (const Coset& coset : cosets_of_domain(log)) {
      const auto add_piece = [&](std::span<const Point> points, std::size_t first) {
        const auto values = values_on_coset(rho_, d, coset, first - begin, points.size());
        return add_products(sum, points, values, "Lagrange bases");
      };
      const std::size_t count = std::size_t{1} << coset.log;
      ZKP_CHECK(
          reader_.read_points<Point>({layout_.file, section.bases_id(), begin, count}, add_piece));
      begin += count;
    }
    return sum;
  }

  template <class Params>
  base::Status add_products(JacobianPoint<Params>& sum, std::span<const AffinePoint<Params>> points,
                            const std::vector<Fr>& factors, const char* stage) {
    std::vector<Uint256> scalars(factors.size());
    std::ranges::transform(factors, scalars.begin(), &Fr::to_standard);
    ZKP_TRY(const JacobianPoint<Params> more,
            math::msm(points, scalars, job_.kernels, {.stop = job_.stop}));
    sum = sum + more;
    meter_.add(static_cast<double>(points.size_bytes()), stage);
    return {};
  }

  template <class Params>
  [[nodiscard]] AffinePoint<Params> point_at(const PowersSection<Params>& section,
                                             std::size_t index) const {
    const base::ByteView bytes = layout_.file.section(section.id).value();
    return base::UnalignedSpan<AffinePoint<Params>>::from_bytes(bytes)[index];
  }

  template <class Params>
  base::Status check_start(const PowersSection<Params>& section) const {
    const std::vector<AffinePoint<Params>> want = start_of(section);
    for (std::size_t i = 0; i < want.size(); ++i) {
      if (point_at(section, i) == want[i]) continue;
      if (section.id == ptau_section::kBetaG2) {
        return invalid_powers("section 6 does not match beta of the last contribution");
      }
      return invalid_powers(fmt::format(
          "section {} does not start with the points of the last contribution", section.id));
    }
    return {};
  }
  [[nodiscard]] std::vector<G1Affine> start_of(const PowersSection<math::G1Params>& section) const {
    if (section.id == ptau_section::kTauG1) return {math::g1_generator(), last_.tau_g1};
    return {section.id == ptau_section::kAlphaTauG1 ? last_.alpha_g1 : last_.beta_g1};
  }
  [[nodiscard]] std::vector<G2Affine> start_of(const PowersSection<math::G2Params>& section) const {
    if (section.id == ptau_section::kTauG2) return {math::g2_generator(), last_.tau_g2};
    return {last_.beta_g2};
  }

  // Checks that each point is tau times the previous one. This holds if `sum` without its first
  // term is rho * tau times `sum` without its last term.
  template <class Params>
  base::Status check_ratio(const PowersSection<Params>& section,
                           const JacobianPoint<Params>& sum) const {
    const std::size_t last = section.count - 1;
    const auto last_term =
        JacobianPoint<Params>::from_affine(point_at(section, last)) * rho_.power(last);
    if (differ_by_tau(
            {((sum + -last_term) * rho_).to_affine(), (sum + -point_at(section, 0)).to_affine()})) {
      return {};
    }
    return invalid_powers(fmt::format("section {} is not a sequence of powers of tau", section.id));
  }
  [[nodiscard]] bool differ_by_tau(const Multiplication<G1Affine>& points) const {
    return same_ratio(points, {math::g2_generator(), last_.tau_g2});
  }
  [[nodiscard]] bool differ_by_tau(const Multiplication<G2Affine>& points) const {
    return same_ratio({math::g1_generator(), last_.tau_g1}, points);
  }

  const PtauLayout& layout_;
  const PieceReader& reader_;
  const PowersContribution& last_;
  const Job& job_;
  const Fr rho_;
  ProgressMeter meter_;
  Transcript next_challenge_;
};

}  // namespace

base::Result<TranscriptHash> verify_points(base::ByteView ptau, const PtauLayout& layout,
                                           const PowersContribution& last, const Job& job,
                                           const Pieces& pieces) {
  const PieceReader reader(ptau, pieces, job);
  return PowersVerifier(layout, reader, last, job).run();
}

base::Result<PowersReport> verify_powers(base::ByteView ptau, const Job& job,
                                         const Pieces& pieces) {
  ZKP_TRY(const PtauLayout layout, PtauLayout::parse_whole(ptau));
  PowersReport report{.power = layout.power,
                      .ceremony_power = layout.ceremony_power,
                      .has_bases = layout.has_bases(),
                      .first_challenge = first_challenge(layout.ceremony_power)};
  ZKP_TRY(const auto contributions, read_powers_contributions(layout));
  ZKP_CHECK(verify_powers_chain(contributions, layout.ceremony_power, job));
  report.contributions.assign(contributions.begin(), contributions.end());
  const PowersContribution& last = contributions.back();
  ZKP_TRY(report.next_challenge, verify_points(ptau, layout, last, job, pieces));
  if (layout.power == layout.ceremony_power && report.next_challenge != last.next_challenge) {
    return invalid_powers("the next challenge of the last contribution does not match the points");
  }
  return report;
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
