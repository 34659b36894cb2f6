#pragma once

#include "prover/circom/formats/generic/container.h"
#include "prover/circom/formats/points.h"
#include "prover/circom/formats/prime.h"
#include "prover/systems/groth16/keys.h"

// The sections of a .zkey v1 for Groth16, and the numbers in its header.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

namespace zkey_section {
inline constexpr std::uint32_t kProtocol = 1, kHeader = 2, kIc = 3, kCoefficients = 4, kA = 5,
                               kB1 = 6, kB2 = 7, kC = 8, kH = 9, kContributions = 10;
inline constexpr std::uint32_t kCount = 10;
// A compact key has these in place of sections 4 to 9. compact_key.h describes them.
inline constexpr std::uint32_t kDictionary = 11, kPackedTerms = 12, kStoredWires = 13,
                               kPackedG2 = 14, kPackedG1 = 15, kChecksum = 16;
}  // namespace zkey_section

// The header begins with the primes and three counts (wires, public signals, rows). Points follow.
inline constexpr std::size_t kZkeyNumbersBytes = circom::kZkeyPrimesBytes + 3 * 4;
inline constexpr std::size_t kZkeyHeaderBytes =
    kZkeyNumbersBytes + 3 * circom::kPointBytes<G1Affine> + 3 * circom::kPointBytes<G2Affine>;
// Section 10 begins with this BLAKE2b-512 hash.
inline constexpr std::size_t kCircuitHashBytes = 64;
// A term has its matrix (u32, 0 for A and 1 for B), its row (u32), its wire (u32) and a
// coefficient.
inline constexpr std::size_t kZkeyTermBytes = 3 * 4 + 32;
// The prover evaluates on a coset, which needs a root of unity of twice the domain size. Fr has
// them up to order 2^28.
inline constexpr std::uint32_t kMaxDomainLog2 = 27;

// A .zkey that was converted from a key of arkworks has these letters at the start of its circuit hash.
// The next byte is 1 if its rows were moved, and the others are 0.
inline constexpr std::string_view kMarkOfArkworks = "arkworks";
bool has_mark_of_arkworks(base::ByteView contributions);

// A key has no matrix C, so it cannot be compared with a whole constraint system. The circuit hash of
// a development key therefore begins with these letters and the digest_of() section 2 of its .r1cs.
inline constexpr std::string_view kMarkOfConstraints = "zkp r1cs";

// An entry of section 4. `coefficient` points into the file.
struct ZkeyTerm {
  std::uint32_t matrix, row, wire;
  const std::uint8_t* coefficient;
};

// The sections of a .zkey, as views into its bytes. parse() checks that they have the sizes that
// the header implies, and allocates nothing else.
struct ZkeyLayout {
  static base::Result<ZkeyLayout> parse(base::ByteView bytes);
  // Leaves out the matrices and the lists of points, so it takes a compact key too.
  static base::Result<ZkeyLayout> parse_without_lists(circom::Container container);
  // Reads only sections 1 to 3. It checks only alpha and beta, whose pairing is in the JSON key.
  static base::Result<VerifyingKey> read_excerpt(base::ByteView bytes);

  circom::Container file;
  std::uint32_t wire_count = 0, public_count = 0, domain_log2 = 0, coefficient_count = 0;
  base::ByteView header_points;  // alpha1, beta1, beta2, gamma2, delta1, delta2
  base::ByteView ic, coefficients, a, b1, b2, c, h;
  base::ByteView contributions;  // circuit hash (64 bytes), count u32, records

  // Reads sections 2 and 3. Each point is checked by itself, and may be infinity.
  [[nodiscard]] base::Result<ProvingKeyHeader> read_header(circom::PointChecks checks) const;
  // REQUIRES: index < coefficient_count.
  [[nodiscard]] ZkeyTerm term(std::size_t index) const;
  // Checks that the entry lies within its matrix, and that its coefficient is below the prime.
  [[nodiscard]] base::Status check_term(const ZkeyTerm& term, std::size_t index) const;
  [[nodiscard]] std::uint32_t contribution_count() const;
  // Row i of the key is constraint i times this number, modulo the size of the domain.
  [[nodiscard]] std::size_t row_step() const;

 private:
  explicit ZkeyLayout(circom::Container container) : file(std::move(container)) {}
  base::Status parse_header(std::uint32_t max_domain_log2 = kMaxDomainLog2);
  base::Status find_sections();
  base::Status check_contributions() const;
};

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
