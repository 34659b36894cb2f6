#include "prover/tools/trusted_setup/groth16/verify_key.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/size.h"
#include "prover/circom/formats/generic/r1cs_header.h"
#include "prover/circom/formats/points.h"
#include "prover/circom/formats/ptau_layout.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/math/ntt/roots.h"
#include "prover/math/pairing/pairing.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/tools/trusted_setup/combination.h"
#include "prover/tools/trusted_setup/groth16/circuit_hash.h"
#include "prover/tools/trusted_setup/groth16/first_key.h"
#include "prover/tools/trusted_setup/powers_chain.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using base::ByteView;
using circom::PointChecks;
using math::Fr;
using math::Uint256;
using systems::groth16::ZkeyLayout;

constexpr double kInitialKeyFraction = 0.8;  // The first key takes this fraction of the total time.

// The first key of the ceremony, which was either made again from the circuit, or was given.
struct Initial : ZkeyLayout {
  bool is_from_circuit;

  [[nodiscard]] const char* origin() const {
    return is_from_circuit ? "the circuit and the powers of tau" : "the first key";
  }
  [[nodiscard]] std::string hint() const {
    return is_from_circuit ? fmt::format(". {}", circom::kOtherCompilation) : "";
  }
};

// Compares two lists of entries. The error names the first entry that differs.
base::Status check_same(ByteView bytes, ByteView want, std::size_t entry_bytes,
                        std::string_view name, const Initial& initial) {
  if (bytes.size() == want.size() && std::memcmp(bytes.data(), want.data(), want.size()) == 0) {
    return {};
  }
  const auto place = std::ranges::mismatch(bytes, want).in1 - bytes.begin();
  return invalid_key(fmt::format("{}[{}] does not match {}{}", name,
                                 static_cast<std::size_t>(place) / entry_bytes, initial.origin(),
                                 initial.hint()));
}

base::Status check_header(const ZkeyLayout& key, const Initial& initial) {
  if (key.wire_count != initial.wire_count || key.public_count != initial.public_count ||
      key.domain_log2 != initial.domain_log2) {
    return invalid_key(fmt::format("another circuit: {} wires, {} public signals and a domain of "
                                   "2^{}, want {}, {} and 2^{}",
                                   key.wire_count, key.public_count, key.domain_log2,
                                   initial.wire_count, initial.public_count, initial.domain_log2) +
                       initial.hint());
  }
  constexpr std::size_t kG1 = sizeof(G1Affine), kG2 = sizeof(G2Affine);
  struct Named {
    const char* name;
    std::size_t offset, size;
  };
  for (const Named& point : {Named{"alpha1", 0, kG1}, Named{"beta1", kG1, kG1},
                             Named{"beta2", 2 * kG1, kG2}, Named{"gamma2", 2 * kG1 + kG2, kG2}}) {
    if (!std::ranges::equal(key.header_points.subspan(point.offset, point.size),
                            initial.header_points.subspan(point.offset, point.size))) {
      return invalid_key(fmt::format("{} does not match the powers of tau", point.name));
    }
  }
  return {};
}

// Checks everything that contributions do not change.
base::Status check_unchanged(const ZkeyLayout& key, const Initial& initial) {
  ZKP_CHECK(check_header(key, initial));
  ZKP_CHECK(check_same(key.ic, initial.ic, sizeof(G1Affine), "IC", initial));
  ZKP_CHECK(check_same(key.coefficients, initial.coefficients, systems::groth16::kZkeyTermBytes,
                       "the coefficients", initial));
  ZKP_CHECK(check_same(key.a, initial.a, sizeof(G1Affine), "A", initial));
  ZKP_CHECK(check_same(key.b1, initial.b1, sizeof(G1Affine), "B1", initial));
  return check_same(key.b2, initial.b2, sizeof(G2Affine), "B2", initial);
}

// The first key may come from another version of snarkjs than the key.
base::Status check_circuit_hash(const Initial& initial, ByteView ptau,
                                KeyContributions& contributions) {
  const TranscriptHash& hash = contributions.circuit_hash;
  if (std::ranges::equal(hash, initial.contributions.first(hash.size()))) return {};
  for (const auto infinity : {HashedInfinity::flag, HashedInfinity::zeros}) {
    ZKP_TRY(const TranscriptHash want, circuit_hash_of(initial, ptau, infinity));
    contributions.is_before_snarkjs_0_7 = infinity == HashedInfinity::flag;
    if (hash == want) return {};
  }
  return invalid_key(fmt::format("the circuit hash does not match {}", initial.origin()));
}

// Returns whether delta * in_key == initial.
bool is_divided(const G1Affine& in_key, const G1Affine& initial, const G2Affine& delta2) {
  if (in_key.is_infinity() && initial.is_infinity()) return true;
  return same_ratio({in_key, initial}, {math::g2_generator(), delta2});
}

base::Status check_c(const ZkeyLayout& key, const Initial& initial, const G2Affine& delta2,
                     const Job& job) {
  const auto msm_of = [&](const ZkeyLayout& layout,
                          std::span<const Uint256> weights) -> base::Result<G1Affine> {
    ZKP_TRY(const auto points,
            circom::read_points<G1Affine>(layout.file, layout.c, PointChecks::subgroup, "C"));
    return affine_msm<math::G1Params>(points, weights, job);
  };
  const auto weights = random_weights(key.c.size() / sizeof(G1Affine), job.random);
  ZKP_TRY(const G1Affine in_key, msm_of(key, weights));
  ZKP_TRY(const G1Affine in_initial, msm_of(initial, weights));
  if (!is_divided(in_key, in_initial, delta2)) {
    return invalid_key(
        fmt::format("a point of C does not match {}, divided by delta", initial.origin()));
  }
  return {};
}

// H is checked with the polynomial w(x) = 1 + rho x + ... + (rho x)^(n - 1), for a random rho.
// Returns the values of w(x) (x^n - 1) at s, s^3, s^5, ..., where s is a root of unity of order 2n
// and therefore x^n = -1. At the even powers of s the polynomial is 0, so these values are its
// coordinates in the basis of H.
base::Result<std::vector<Uint256>> coset_values(const Fr& rho, std::size_t log, const Job& job) {
  const Fr ratio = rho * math::root_of_order(log + 1);
  std::vector<Fr> coefficients(std::size_t{1} << log);
  Fr term = -Fr::from_u64(2);
  for (Fr& coefficient : coefficients) coefficient = std::exchange(term, term * ratio);
  return evaluate_on_domain(std::move(coefficients), job);
}

// Times delta, dimension i of H is (tau^(n + i) - tau^i) G1. No proof needs the last of the n
// dimensions, so honest programs leave one of three values there: that difference, the same without
// tau^(2n - 1) if the ceremony was too small to have it, or infinity after bellman's format.
struct ExpectedH {
  G1Affine without_last;    // The combination of all dimensions but the last.
  G1Affine with_lower;      // It also has the term -tau^(n - 1).
  G1Affine upper_over_tau;  // The term tau^(2n - 1), divided by tau.
  G2Affine tau;

  [[nodiscard]] bool matches(const G1Affine& in_key, const G2Affine& delta2) const {
    const math::PointPair with_both[] = {
        {-in_key, delta2}, {with_lower, math::g2_generator()}, {upper_over_tau, tau}};
    return math::pairing_product(with_both).is_one() || is_divided(in_key, with_lower, delta2) ||
           is_divided(in_key, without_last, delta2);
  }
};

// Also checks that the points are powers of one tau. The circuit hash covers only their
// differences, so it does not determine the last dimension otherwise.
base::Result<ExpectedH> expected_h(const circom::PtauLayout& ptau, const Fr& rho, std::size_t n,
                                   const Job& job) {
  ZKP_TRY(const auto points, circom::read_points<G1Affine>(
                                 ptau.file, ptau.tau_g1.first((2 * n - 1) * sizeof(G1Affine)),
                                 PointChecks::subgroup, "section 2"));
  ByteView from_tau = ptau.tau_g2.subspan(sizeof(G2Affine));
  ZKP_TRY(const G2Affine tau,
          circom::take_point<G2Affine>(ptau.file, from_tau, PointChecks::subgroup, "tau"));
  std::vector<Uint256> weights(n - 1);
  Fr last_weight = Fr::one();
  for (Uint256& weight : weights)
    weight = std::exchange(last_weight, last_weight * rho).to_standard();
  const std::span all(points);
  ZKP_TRY(const G1Affine lower, affine_msm<math::G1Params>(all.first(n - 1), weights, job));
  ZKP_TRY(const G1Affine upper, affine_msm<math::G1Params>(all.subspan(n), weights, job));

  using math::G1;
  const G1 middle = G1::from_affine(points[n - 1]) * last_weight;
  const G1 top = G1::from_affine(points.back()) * last_weight;
  // Without its first term, the sum of rho^i tau^i is rho * tau times the sum without its last.
  const G1 sum = middle + lower + G1::from_affine(upper) * (last_weight * rho);
  const math::PointPair shifted[] = {
      {((sum + -(top * last_weight)) * rho).to_affine(), tau},
      {(-sum + math::g1_generator()).to_affine(), math::g2_generator()}};
  if (points[0] != math::g1_generator() || !math::pairing_product(shifted).is_one())
    return invalid_powers("section 2 is not a sequence of powers of tau");

  const G1 without_last = G1::from_affine(upper) + -lower;
  return ExpectedH{without_last.to_affine(), (without_last + -middle).to_affine(), top.to_affine(),
                   tau};
}

base::Status check_h(const ZkeyLayout& key, const Initial& initial, const circom::PtauLayout& ptau,
                     const G2Affine& delta2, const Job& job) {
  const Fr rho = Fr::random(job.random);
  ZKP_TRY(const ExpectedH expected, expected_h(ptau, rho, std::size_t{1} << key.domain_log2, job));
  ZKP_TRY(const std::vector<Uint256> values, coset_values(rho, key.domain_log2, job));
  const auto check = [&](const ZkeyLayout& layout, const G2Affine& delta,
                         const char* fault) -> base::Status {
    ZKP_TRY(const auto points,
            circom::read_points<G1Affine>(layout.file, layout.h, PointChecks::subgroup, "H"));
    ZKP_TRY(const G1Affine combined, affine_msm<math::G1Params>(points, values, job));
    return expected.matches(combined, delta) ? base::Status() : invalid_key(fault);
  };
  // Only this ties the tau of the powers to a first key that was given.
  if (!initial.is_from_circuit) {
    ZKP_CHECK(check(initial, math::g2_generator(),
                    "a point of H in the first key does not match the powers of tau"));
  }
  return check(key, delta2, "a point of H does not match the powers of tau, divided by delta");
}

base::Result<bool> has_first_delta(const ZkeyLayout& key) {
  ZKP_TRY(const Delta delta, read_delta(key));
  return delta.g1 == math::g1_generator() && delta.g2 == math::g2_generator();
}

base::Result<KeyContributions> check_chain(const ZkeyLayout& key, ByteView zkey, FirstKey first_key,
                                           const Job& job) {
  if (key.contribution_count() > 0 || first_key == FirstKey::refuse) {
    return verify_contributions(zkey, job.stop, job.progress);
  }
  ZKP_TRY(const bool is_first, has_first_delta(key));
  if (is_first) return read_key_contributions(key);
  return invalid_key(
      "there is no contribution, but delta is not the generator: this is a development key, or "
      "damaged, or imported from arkworks. A ceremony starts from the key that `zkp groth16 setup` "
      "makes from powers of tau");
}

base::Status check_points(const ZkeyLayout& key, const Initial& initial, ByteView ptau,
                          KeyContributions& contributions, const Job& job) {
  ZKP_CHECK(check_unchanged(key, initial));
  ZKP_TRY(const circom::PtauLayout powers, circom::PtauLayout::parse_powers(ptau));
  if (powers.power < key.domain_log2) {
    return powers.file.error(
        fmt::format("a ceremony of 2^{}, the circuit needs 2^{}", powers.power, key.domain_log2),
        base::Reason::too_few_powers);
  }
  ZKP_CHECK(check_circuit_hash(initial, ptau, contributions));
  ZKP_TRY(const Delta delta, read_delta(key));
  ZKP_CHECK(check_c(key, initial, delta.g2, job));
  if (job.progress) job.progress(kInitialKeyFraction + (1 - kInitialKeyFraction) / 2, "C");
  return check_h(key, initial, powers, delta.g2, job);
}

}  // namespace

base::Result<base::Bytes> initial_key(const circom::ConstraintSystem& system, ByteView ptau,
                                      const Job& job) {
  ZKP_TRY(const systems::groth16::KeySizes sizes, systems::groth16::key_sizes_of(system));
  Job setup = job;
  if (job.progress) {
    setup.progress = [&job](double fraction, const char* stage) {
      job.progress(kInitialKeyFraction * fraction, stage);
    };
  }
  base::Bytes key;
  const base::Append append = [&](ByteView bytes) -> base::Status {
    key.reserve(
        base::to_size(std::min<std::uint64_t>(systems::groth16::zkey_bytes(sizes), SIZE_MAX)));
    key.insert(key.end(), bytes.begin(), bytes.end());
    return {};
  };
  ZKP_CHECK(write_first_key({.r1cs = circom::write_r1cs(system), .ptau = ptau},
                            SetupPieces::within(kUsualSetupMemoryBytes), append, setup));
  return key;
}

base::Result<KeyContributions> verify_key(const circom::ConstraintSystem& system, ByteView ptau,
                                          ByteView zkey, const Job& job, FirstKey first_key) {
  ZKP_TRY(const ZkeyLayout key, ZkeyLayout::parse(zkey));
  ZKP_TRY(KeyContributions contributions, check_chain(key, zkey, first_key, job));
  ZKP_TRY(const base::Bytes initial_bytes, initial_key(system, ptau, job));
  ZKP_TRY(const ZkeyLayout initial, ZkeyLayout::parse(initial_bytes));
  ZKP_CHECK(check_points(key, {initial, true}, ptau, contributions, job));
  return contributions;
}

base::Status check_first_key(const ZkeyLayout& initial, ByteView ptau) {
  ZKP_TRY(const bool is_first, has_first_delta(initial));
  if (!is_first || initial.contribution_count() > 0) {
    return invalid_key(
        "the key to compare with is not the first of a ceremony: use the one from `groth16 setup`");
  }
  ZKP_TRY(const auto powers, circom::PtauLayout::parse_powers(ptau));
  ByteView rest = initial.header_points;
  for (const auto& [name, want] :
       {std::pair("alpha1", powers.alpha_tau_g1.first(sizeof(G1Affine))),
        std::pair("beta1", powers.beta_tau_g1.first(sizeof(G1Affine))),
        std::pair("beta2", powers.beta_g2),
        std::pair("gamma2", circom::bytes_of(std::span(&math::g2_generator(), 1)))}) {
    if (!std::ranges::equal(rest.first(want.size()), want)) {
      return invalid_key(fmt::format("{} of the first key does not match the powers of tau", name));
    }
    rest = rest.subspan(want.size());
  }
  return {};
}

base::Result<KeyContributions> verify_key(const ZkeyLayout& initial, ByteView ptau, ByteView zkey,
                                          const Job& job, FirstKey first_key) {
  ZKP_CHECK(check_first_key(initial, ptau));
  ZKP_TRY(const ZkeyLayout key, ZkeyLayout::parse(zkey));
  ZKP_TRY(KeyContributions contributions, check_chain(key, zkey, first_key, job));
  ZKP_CHECK(check_points(key, {initial, false}, ptau, contributions, job));
  return contributions;
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
