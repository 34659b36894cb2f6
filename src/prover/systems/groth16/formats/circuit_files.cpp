#include "prover/systems/groth16/formats/circuit_files.h"

#include <algorithm>
#include <bit>
#include <cstring>
#include <vector>

#include <fmt/format.h>

#include "base/os/file.h"
#include "prover/circom/formats/generic/digest.h"
#include "prover/circom/formats/points.h"
#include "prover/circom/formats/r1cs_layout.h"
#include "prover/math/msm/msm.h"
#include "prover/math/pairing/pairing.h"
#include "prover/systems/groth16/formats/stored_key.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/formats/zkey_layout.h"
#include "prover/systems/groth16/key_shape.h"
#include "prover/systems/groth16/setup.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;

constexpr std::size_t kPointsAtOnce = 16'384;

// Provides base^i for i < count. Two tables of at least 1024 and count / 1024 entries replace an
// exponentiation by one multiplication.
class PowerTable {
 public:
  PowerTable(const Fr& base, std::uint64_t count) {
    low_.push_back(Fr::one());
    while (low_.size() < kLow) low_.push_back(low_.back() * base);
    const Fr step = low_.back() * base;
    high_.push_back(Fr::one());
    while (high_.size() * kLow < count) high_.push_back(high_.back() * step);
  }
  [[nodiscard]] Fr operator()(std::uint64_t i) const {
    return low_[i % kLow] * high_[static_cast<std::size_t>(i / kLow)];
  }

 private:
  static constexpr std::size_t kLow = 1024;
  std::vector<Fr> low_, high_;
};

// Compares matrices A and B without sorting their entries. With random
// x, y and z, the fingerprint is
//   sum over A of entry * x^row * y^wire  +  z * sum over B of entry * x^row * y^wire
// Equal matrices have equal fingerprints. By the Schwartz-Zippel lemma, different matrices have
// different ones, except with negligible probability.
class MatrixFingerprint {
 public:
  MatrixFingerprint(std::uint64_t rows, std::uint64_t wires, base::Random& random)
      : matrix_b_(Fr::random(random)),
        rows_(Fr::random(random), rows),
        wires_(Fr::random(random), wires) {}

  [[nodiscard]] Fr weight(std::uint32_t matrix, std::uint64_t row) const {
    return matrix == 0 ? rows_(row) : rows_(row) * matrix_b_;
  }
  [[nodiscard]] Fr weight(std::uint32_t wire) const { return wires_(wire); }

 private:
  Fr matrix_b_;
  PowerTable rows_, wires_;
};

class KeyComparison {
 public:
  KeyComparison(const StoredKey& zkey, const CircuitCheckOptions& options)
      : zkey_(zkey), options_(options) {}

  base::Status check_matrices(const circom::R1csLayout& r1cs) const {
    const MatrixFingerprint fingerprint(zkey_.sizes.domain_size, zkey_.sizes.wire_count,
                                        options_.random);
    ZKP_TRY(const Fr wanted, sum_of_r1cs(r1cs, fingerprint));
    ZKP_TRY(const Fr got, sum_of_zkey(fingerprint));
    if (got == wanted) return {};
    return zkey_.file.error(fmt::format("its matrices are not those of the constraint system. {}",
                                        circom::kOtherCompilation),
                            base::Reason::mismatch);
  }

  // Returns the number of constraints, for a key whose constraint system is not known. Row
  // (constraint count + i) of matrix A binds public signal i: it contains 1 * wire i, and matrix B
  // is empty there. These are the last rows.
  base::Result<std::uint32_t> count_constraints() const {
    std::uint32_t last_row = 0;
    ZKP_CHECK(for_each_term([&](const KeyTerm& term) { last_row = std::max(last_row, term.row); }));
    const auto public_count = static_cast<std::uint32_t>(zkey_.sizes.public_count);
    const std::uint32_t constraint_count = last_row - std::min(last_row, public_count);
    std::vector<bool> bound(std::size_t{public_count} + 1);
    bool has_others = false;
    ZKP_CHECK(for_each_term([&](const KeyTerm& term) {
      if (term.row < constraint_count) return;
      const std::uint32_t signal = term.row - constraint_count;
      const bool binds = term.matrix == 0 && term.wire == signal && !bound[signal] &&
                         coefficient_of(term) * kOneOverR == Fr::one();
      if (binds) {
        bound[signal] = true;
      } else {
        has_others = true;
      }
    }));
    if (!has_others && std::ranges::find(bound, false) == bound.end()) return constraint_count;
    return zkey_.file.error(
        fmt::format("the last {} rows of its matrices do not bind the {} public signals",
                    bound.size(), public_count));
  }

  base::Status check_all_points(const ProvingKeyHeader& header) const {
    ZKP_CHECK(check(zkey_.a, "A"));
    ZKP_CHECK(zkey_.b1.empty() ? check<G2Affine>(zkey_.b2, "B2") : check_b(header));
    ZKP_CHECK(check(zkey_.c, "C"));
    return check(zkey_.h, "H");
  }

  // Checks that each point of a list is its scalar times the generator.
  template <class Group, class Point>
  base::Status check_scalars(base::ByteView section, std::string_view name, const Point& generator,
                             std::span<const Fr> scalars) const {
    Group sum = Group::infinity();
    Fr wanted = Fr::zero();
    for (std::size_t begin = 0; begin < scalars.size(); begin += kPointsAtOnce) {
      ZKP_TRY(const auto points, read_piece<Point>(section, name, begin));
      const std::vector<math::Uint256> weights = random_weights(points.size());
      ZKP_TRY(const Group more,
              math::msm(points, weights, options_.kernels, {.stop = options_.stop}));
      sum = sum + more;
      for (std::size_t i = 0; i < weights.size(); ++i)
        wanted += Fr::from_standard(weights[i]) * scalars[begin + i];
    }
    if (sum.to_affine() == (Group::from_affine(generator) * wanted).to_affine()) return {};
    return zkey_.file.error(fmt::format("the points of {} are not those of its setup", name));
  }

 private:
  base::Status pause() const {
    if (!options_.stop.stop_requested()) return {};
    return Error{ErrorCode::cancelled, "the check was stopped"};
  }
  void evict(base::ByteView part) const {
    if (options_.evict) options_.evict(part);
  }

  // The last rows of A bind the public signals: row constraint_count + i contains 1 * wire i.
  // Both sums are the fingerprint divided by R, which saves converting each coefficient.
  base::Result<Fr> sum_of_r1cs(const circom::R1csLayout& r1cs,
                               const MatrixFingerprint& fingerprint) const {
    Fr sum = Fr::zero();
    for (std::uint32_t i = 0; i <= r1cs.public_count(); ++i) {
      sum +=
          fingerprint.weight(0, std::uint64_t{r1cs.constraint_count} + i) * fingerprint.weight(i);
    }
    sum = sum * kOneOverR;
    circom::R1csRows rows(r1cs);
    const base::ByteView all_rows = rows.rest();
    base::ByteView read = all_rows;
    for (std::uint32_t row = 0; row < r1cs.constraint_count; ++row) {
      for (const std::uint32_t matrix : {0U, 1U}) {
        Fr row_sum = Fr::zero();
        ZKP_CHECK(rows.next([&](const circom::R1csTerm& term) {
          row_sum += Fr{term.coefficient} * fingerprint.weight(term.wire);
        }));
        if (!row_sum.is_zero()) sum += row_sum * fingerprint.weight(matrix, row);
      }
      ZKP_CHECK(rows.next([](const circom::R1csTerm&) {}));  // The row of C is skipped.
      if (read.size() - rows.rest().size() < StoredKey::kPieceBytes) continue;
      evict(base::bytes_to_evict(all_rows, read.first(read.size() - rows.rest().size())));
      read = rows.rest();
      ZKP_CHECK(pause());
    }
    evict(all_rows);
    ZKP_CHECK(rows.finish());
    return sum;
  }

  base::Result<Fr> sum_of_zkey(const MatrixFingerprint& fingerprint) const {
    Fr sum = Fr::zero(), row_sum = Fr::zero();
    KeyTerm last{};  // Neighbours in one row share the multiplication by its weight.
    const auto end_row = [&] {
      sum += std::exchange(row_sum, Fr::zero()) * fingerprint.weight(last.matrix, last.row);
    };
    ZKP_CHECK(for_each_term([&](const KeyTerm& term) {
      if (term.row != last.row || term.matrix != last.matrix) end_row();
      row_sum += coefficient_of(term) * fingerprint.weight(term.wire);
      last = term;
    }));
    end_row();
    return sum * kOneOverR * kOneOverR;
  }

  // The file stores coefficient * R^2 with R = 2^256. Read as a Montgomery form, this is the
  // element coefficient * R, so that sums have to be divided by R.
  static Fr coefficient_of(const KeyTerm& term) {
    return Fr{std::bit_cast<math::Uint256>(term.coefficient_r2)};
  }
  static constexpr Fr kOneOverR{{1, 0, 0, 0}};

  // Checks each entry of matrices A and B, and calls `visit` with it.
  base::Status for_each_term(const StoredKey::VisitTerm& visit) const {
    ZKP_CHECK(pause());
    return zkey_.for_each_term(visit, [this](base::ByteView list, base::ByteView piece) {
      evict(base::bytes_to_evict(list, piece));
      return pause();
    });
  }

  template <class Point>
  base::Result<std::vector<Point>> read_piece(base::ByteView section, std::string_view name,
                                              std::size_t begin) const {
    ZKP_CHECK(pause());
    const std::size_t point_bytes = zkey_.point_bytes<Point>();
    const base::ByteView left = section.subspan(begin * point_bytes);
    const base::ByteView piece = left.first(std::min(left.size(), kPointsAtOnce * point_bytes));
    auto points = zkey_.read_points<Point>(piece, circom::PointChecks::subgroup, name, begin);
    evict(base::bytes_to_evict(section, piece));
    return points;
  }

  template <class Point = G1Affine>
  base::Status check(base::ByteView section, std::string_view name) const {
    const std::size_t count = section.size() / zkey_.point_bytes<Point>();
    for (std::size_t begin = 0; begin < count; begin += kPointsAtOnce) {
      ZKP_CHECK(read_piece<Point>(section, name, begin));
    }
    return {};
  }

  // Computes the MSMs of B1 and B2 with the same random weights. The results must be the same
  // multiple of beta1 and beta2, and so of the key's generators.
  base::Status check_b(const ProvingKeyHeader& header) const {
    math::G1 sum1 = math::G1::infinity();
    math::G2 sum2 = math::G2::infinity();
    for (std::size_t begin = 0; begin < zkey_.sizes.wire_count; begin += kPointsAtOnce) {
      ZKP_TRY(const auto b1, read_piece<G1Affine>(zkey_.b1, "B1", begin));
      ZKP_TRY(const auto b2, read_piece<G2Affine>(zkey_.b2, "B2", begin));
      const std::vector<math::Uint256> weights = random_weights(b1.size());
      const math::MsmOptions msm{.stop = options_.stop};
      ZKP_TRY(const math::G1 more1, math::msm(b1, weights, options_.kernels, msm));
      ZKP_TRY(const math::G2 more2, math::msm(b2, weights, options_.kernels, msm));
      sum1 = sum1 + more1;
      sum2 = sum2 + more2;
    }
    const G1Affine g1 = sum1.to_affine();
    const G2Affine g2 = sum2.to_affine();
    if (g1.is_infinity() && g2.is_infinity()) return {};
    if (math::same_ratio({header.beta1, g1}, {header.verifying.beta2, g2})) return {};
    return zkey_.file.error("B1 and B2 are different multiples of the generators");
  }

  // 64-bit weights are enough, because nobody can try several keys against the same weights.
  [[nodiscard]] std::vector<math::Uint256> random_weights(std::size_t count) const {
    std::vector<std::uint64_t> numbers(count);
    options_.random.fill({reinterpret_cast<std::uint8_t*>(numbers.data()), count * 8});
    std::vector<math::Uint256> weights;
    weights.reserve(count);
    for (const std::uint64_t number : numbers) weights.push_back({number, 0, 0, 0});
    return weights;
  }

  const StoredKey& zkey_;
  const CircuitCheckOptions& options_;
};

base::Status check_domain(const StoredKey& zkey, std::uint32_t constraint_count) {
  const auto public_count = static_cast<std::uint32_t>(zkey.sizes.public_count);
  ZKP_TRY(const std::uint32_t domain_log2, domain_log2_of(constraint_count, public_count));
  if (zkey.sizes.domain_size == std::uint64_t{1} << domain_log2) return {};
  return zkey.file.error(
      fmt::format("has a domain of 2^{}, want 2^{} for {} constraints",
                  std::countr_zero(zkey.sizes.domain_size), domain_log2, constraint_count),
      base::Reason::mismatch);
}

base::Status check_sizes(const circom::R1csLayout& r1cs, const StoredKey& zkey) {
  const auto differs = [&](const char* what, std::uint64_t got, std::uint64_t wanted) -> Error {
    return zkey.file.error(fmt::format("has {} {}, the constraint system has {}. {}", got, what,
                                       wanted, circom::kOtherCompilation),
                           base::Reason::mismatch);
  };
  if (zkey.sizes.wire_count != r1cs.wire_count) {
    return differs("wires", zkey.sizes.wire_count, r1cs.wire_count);
  }
  if (zkey.sizes.public_count != r1cs.public_count()) {
    return differs("public signals", zkey.sizes.public_count, r1cs.public_count());
  }
  return check_domain(zkey, r1cs.constraint_count);
}

// Checks the key's matrices, against the .r1cs if there is one. Returns the number of constraints.
bool has_mark(const StoredKey& zkey) {
  return base::as_text(zkey.contributions).starts_with(kMarkOfConstraints);
}

base::Status check_mark(base::ByteView r1cs, const StoredKey& zkey) {
  if (!has_mark(zkey)) return {};
  ZKP_TRY(const base::Bytes mark, mark_of_constraints(r1cs));
  if (base::as_text(zkey.contributions).starts_with(base::as_text(mark))) return {};
  return zkey.file.error(
      "it was made for other constraints. " + std::string(circom::kOtherCompilation),
      base::Reason::mismatch);
}

base::Result<std::uint32_t> check_matrices(const KeyComparison& checker, const StoredKey& zkey,
                                           const std::optional<base::ByteView>& r1cs_file) {
  if (!r1cs_file) {
    ZKP_TRY(const std::uint32_t constraint_count, checker.count_constraints());
    ZKP_CHECK(check_domain(zkey, constraint_count));
    return constraint_count;
  }
  ZKP_TRY(const circom::R1csLayout r1cs, circom::R1csLayout::parse(*r1cs_file));
  ZKP_CHECK(check_sizes(r1cs, zkey));
  ZKP_CHECK(checker.check_matrices(r1cs));
  ZKP_CHECK(check_mark(*r1cs_file, zkey));
  return r1cs.constraint_count;
}

// No value may be 0, and tau may be no point of the doubled domain, or the setup would divide by 0.
bool is_usable(const Trapdoor& trapdoor, std::uint32_t domain_log2) {
  for (const Fr& value : {trapdoor.tau, trapdoor.alpha, trapdoor.beta, trapdoor.delta}) {
    if (value.is_zero() || !math::less_than(std::bit_cast<math::Uint256>(value), Fr::kModulus))
      return false;
  }
  Fr power = trapdoor.tau;
  for (std::uint32_t i = 0; i <= domain_log2; ++i) power = power * power;
  return power != Fr::one();
}

// A development key has gamma = -1, which also negates the points of its public signals.
bool has_header_of(const ProvingKeyHeader& header, const Trapdoor& trapdoor,
                   std::span<const Fr> public_scalars) {
  const auto in_g1 = [](const Fr& scalar) {
    return (math::G1::from_affine(math::g1_generator()) * scalar).to_affine();
  };
  const math::G2 g2 = math::G2::from_affine(math::g2_generator());
  VerifyingKey wanted{.alpha1 = in_g1(trapdoor.alpha),
                      .beta2 = (g2 * trapdoor.beta).to_affine(),
                      .gamma2 = -math::g2_generator(),
                      .delta2 = (g2 * trapdoor.delta).to_affine(),
                      .ic = {}};
  for (const Fr& scalar : public_scalars) wanted.ic.push_back(-in_g1(scalar));
  return header.verifying == wanted && header.beta1 == in_g1(trapdoor.beta) &&
         header.delta1 == in_g1(trapdoor.delta);
}

}  // namespace

base::Result<CircuitFacts> check_circuit_files(std::optional<base::ByteView> r1cs,
                                               base::ByteView zkey_file,
                                               const CircuitCheckOptions& options) {
  ZKP_TRY(const auto zkey, open_stored_key(zkey_file));
  ZKP_TRY(const ProvingKeyHeader header, zkey->read_checked_header());
  CircuitFacts facts{.verifying = header.verifying, .sizes = zkey->sizes};
  const KeyComparison checker(*zkey, options);
  ZKP_TRY(facts.constraint_count, check_matrices(checker, *zkey, r1cs));
  ZKP_CHECK(checker.check_all_points(header));
  return facts;
}

base::Status check_development_key(const circom::ConstraintSystem& system, base::ByteView zkey_file,
                                   base::ByteView trapdoor_bytes,
                                   const CircuitCheckOptions& options) {
  ZKP_TRY(const auto zkey, open_stored_key(zkey_file));
  ZKP_TRY(const ProvingKeyHeader header, zkey->read_header());
  base::Secret<Trapdoor> trapdoor;
  if (trapdoor_bytes.size() == sizeof(Trapdoor))
    std::memcpy(&trapdoor.reveal_mutable(), trapdoor_bytes.data(), sizeof(Trapdoor));
  if (zkey->is_from_arkworks || zkey->encoding || trapdoor_bytes.size() != sizeof(Trapdoor) ||
      !is_usable(trapdoor.reveal(), header.domain_log2)) {
    return zkey->file.error("the secrets of its setup are missing or invalid");
  }
  const KeyScalars scalars =
      key_scalars(system, header.domain_log2, trapdoor.reveal(), options.kernels);
  const std::span<const Fr> c = scalars.c.reveal();
  const std::size_t first_private = std::size_t{header.public_count} + 1;
  if (!has_header_of(header, trapdoor.reveal(), c.first(first_private)))
    return zkey->file.error("its verification key is not that of its setup");

  const KeyComparison checker(*zkey, options);
  const G1Affine g1 = math::g1_generator();
  ZKP_CHECK(checker.check_scalars<math::G1>(zkey->a, "A", g1, scalars.a.reveal()));
  ZKP_CHECK(checker.check_scalars<math::G1>(zkey->b1, "B1", g1, scalars.b.reveal()));
  ZKP_CHECK(
      checker.check_scalars<math::G2>(zkey->b2, "B2", math::g2_generator(), scalars.b.reveal()));
  ZKP_CHECK(checker.check_scalars<math::G1>(zkey->c, "C", g1, c.subspan(first_private)));
  return checker.check_scalars<math::G1>(zkey->h, "H", g1, scalars.h.reveal());
}

base::Status check_constraint_system(base::ByteView r1cs, base::ByteView zkey_file,
                                     const CircuitCheckOptions& options) {
  ZKP_TRY(const auto zkey, open_stored_key(zkey_file));
  ZKP_CHECK(check_matrices(KeyComparison(*zkey, options), *zkey, r1cs));
  return {};
}

base::Result<base::Bytes> mark_of_constraints(base::ByteView r1cs) {
  ZKP_TRY(const circom::R1csLayout layout, circom::R1csLayout::parse(r1cs));
  base::Bytes mark(kMarkOfConstraints.begin(), kMarkOfConstraints.end());
  std::ranges::copy(circom::digest_of(layout.constraints), std::back_inserter(mark));
  return mark;
}

base::Status check_made_for(base::ByteView r1cs, base::ByteView zkey_file,
                            const CircuitCheckOptions& options) {
  ZKP_TRY(const auto zkey, open_stored_key(zkey_file));
  if (!has_mark(*zkey)) return check_constraint_system(r1cs, zkey_file, options);
  ZKP_TRY(const circom::R1csLayout layout, circom::R1csLayout::parse(r1cs));
  ZKP_CHECK(check_sizes(layout, *zkey));
  return check_mark(r1cs, *zkey);
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
