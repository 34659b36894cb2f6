#pragma once

#include <bit>
#include <cstdint>
#include <vector>

#include "base/result.h"
#include "prover/math/ntt/domain.h"
#include "prover/math/points/point.h"

// The sections of a .ptau that hold the powers of tau. circom/formats/ptau_layout.h gives their
// contents.
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

namespace ptau_section {
inline constexpr std::uint32_t kHeader = 1, kTauG1 = 2, kTauG2 = 3, kAlphaTauG1 = 4, kBetaTauG1 = 5,
                               kBetaG2 = 6, kContributions = 7;
}  // namespace ptau_section

template <class Params>
struct PowersSection {
  using Point = math::AffinePoint<Params>;

  std::uint32_t id;
  const char* name;  // snarkjs uses this name.
  std::size_t count;

  [[nodiscard]] std::uint64_t size_bytes() const { return std::uint64_t{count} * sizeof(Point); }

  // Returns whether the section has Lagrange bases, for domains of 2^0 to 2^largest_log2() points.
  [[nodiscard]] bool has_bases() const { return id != ptau_section::kBetaG2; }
  [[nodiscard]] std::uint32_t bases_id() const { return id + 10; }
  [[nodiscard]] std::size_t largest_log2() const {
    return static_cast<std::size_t>(std::countr_zero(std::bit_ceil(count)));
  }
  [[nodiscard]] std::uint64_t bases_bytes() const {
    return has_bases() ? basis_offset(largest_log2() + 1) : 0;
  }
  // Returns where the basis for 2^log points begins in its section.
  static std::uint64_t basis_offset(std::size_t log) {
    return ((std::uint64_t{1} << log) - 1) * sizeof(Point);
  }
};

// Calls `visit` with each PowersSection, in the order of all files and hashes, until it fails.
template <class Visit>
base::Status for_each_section(std::uint32_t power, const Visit& visit) {
  using InG1 = PowersSection<math::G1Params>;
  using InG2 = PowersSection<math::G2Params>;
  const std::size_t n = std::size_t{1} << power;
  ZKP_CHECK(visit(InG1{ptau_section::kTauG1, "tauG1", 2 * n - 1}));
  ZKP_CHECK(visit(InG2{ptau_section::kTauG2, "tauG2", n}));
  ZKP_CHECK(visit(InG1{ptau_section::kAlphaTauG1, "alphaTauG1", n}));
  ZKP_CHECK(visit(InG1{ptau_section::kBetaTauG1, "betaTauG1", n}));
  return visit(InG2{ptau_section::kBetaG2, "betaG2", 1});
}

// Sections 2 to 5 have four points of G1 and one of G2 for each row of the largest circuit.
inline constexpr std::size_t kPowersBytesPerRow =
    4 * sizeof(math::G1Affine) + sizeof(math::G2Affine);

// Returns the total size in bytes of sections 2 to 6.
inline std::uint64_t powers_bytes(std::uint32_t power) {
  return (std::uint64_t{kPowersBytesPerRow} << power) + sizeof(math::G1Affine);
}

// The points shift * w^i for i < 2^log, where w has the order 2^log.
struct Coset {
  std::size_t log;
  math::Fr shift;
};

// Returns the domain of a basis of 2^log points. BN254 has no root of unity of the order 2^29, so
// snarkjs makes that domain of two halves.
inline std::vector<Coset> cosets_of_domain(std::size_t log) {
  if (log <= math::curve_constants::FrParams::kTwoAdicity) return {{log, math::Fr::one()}};
  return {{log - 1, math::Fr::one()}, {log - 1, math::Fr::from_u64(25)}};
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
