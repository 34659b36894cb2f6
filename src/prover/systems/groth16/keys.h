#pragma once

#include <array>
#include <memory>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "base/unaligned_span.h"
#include "prover/circom/constraints/constraint_system.h"
#include "prover/math/points/point.h"

// This header defines the keys and proofs of Groth16 (Groth 2016) as they are held in memory.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

using math::Fr;
using math::G1Affine;
using math::G2Affine;

struct VerifyingKey {
  G1Affine alpha1;
  G2Affine beta2, gamma2, delta2;
  std::vector<G1Affine> ic;  // The constant 1 and each public signal have one point.

  [[nodiscard]] std::size_t public_count() const { return ic.size() - 1; }
  friend bool operator==(const VerifyingKey&, const VerifyingKey&) = default;
};

// Proofs are malleable: anybody can derive other valid proofs of the same statement from a valid
// proof, so a proof must not be used as an identifier.
struct Proof {
  G1Affine a;
  G2Affine b;
  G1Affine c;
  friend bool operator==(const Proof&, const Proof&) = default;
};

// An entry of the matrix A or B, laid out as in a .zkey. coefficient_r2 is the coefficient times
// 2^512 mod r, as 32-bit limbs. Its Montgomery multiplication by a witness value in standard form
// gives the product in Montgomery form.
struct KeyTerm {
  std::uint32_t matrix;  // 0 stands for A, and 1 for B.
  std::uint32_t row, wire;
  std::array<std::uint32_t, 8> coefficient_r2;
  friend bool operator==(const KeyTerm&, const KeyTerm&) = default;
};
static_assert(sizeof(KeyTerm) == 44);

// What the points H are multiplied by: the values of a b - c on the odd coset, as in a .zkey, or
// the coefficients of the quotient, as with the reduction of arkworks and libsnark.
enum class QuotientBasis : std::uint8_t { odd_coset, powers };

// The parts of a proving key that do not grow with the circuit, except for public signals.
struct ProvingKeyHeader {
  VerifyingKey verifying;
  G1Affine beta1, delta1;
  std::uint32_t wire_count = 0;
  std::uint32_t public_count = 0;  // The count excludes wire 0.
  std::uint32_t domain_log2 = 0;
  QuotientBasis h_basis = QuotientBasis::odd_coset;
  bool has_moved_rows = false;  // If this is set, row i is not constraint i of the circuit.

  [[nodiscard]] std::size_t domain_size() const { return std::size_t{1} << domain_log2; }
};

// The key for proving one circuit, in memory. Its lists have these numbers of points:
//   a, b1, b2  wire_count, but a compact key has no b1
//   c          wire_count - public_count - 1, without wire 0 and the public wires
//   h          domain_size(): L_{2i+1}(tau) / delta, of the domain of twice the size, or with
//              QuotientBasis::powers, tau^i (tau^n - 1) / delta
// domain_size() is the smallest power of two greater than constraints + public_count. In the matrix
// A, the constraints are followed by a row "1 * wire i" for each i from 0 to public_count.
struct ProvingKey : ProvingKeyHeader {
  std::vector<KeyTerm> terms;  // The terms are sorted by row.
  std::vector<G1Affine> a, b1, c, h;
  std::vector<G2Affine> b2;
  base::Bytes contributions;  // The ceremony's record, section 10 of a .zkey.
};

// A view of the parts of a ProvingKey that the prover needs. The lists may be in a mapped .zkey.
// REQUIRES: the ProvingKey or the file outlives the view.
struct ProvingKeyView : ProvingKeyHeader {
  ProvingKeyView() = default;
  ProvingKeyView(const ProvingKey& key)  // NOLINT(google-explicit-constructor): as std::span
      : ProvingKeyHeader(key),
        terms(key.terms),
        a(key.a),
        b1(key.b1),
        c(key.c),
        h(key.h),
        b2(key.b2) {}

  base::UnalignedSpan<KeyTerm> terms;
  base::UnalignedSpan<G1Affine> a, b1, c, h;
  base::UnalignedSpan<G2Affine> b2;
  // This owns the lists that could not be used as they are in the file.
  std::shared_ptr<const ProvingKey> copies = {};
};

// The error for a term outside its matrix. A mapped file can change after it was checked.
inline base::Error key_was_changed() {
  return {base::ErrorCode::data_loss, "the proving key was changed while it was used",
          base::Reason::malformed, base::Subject::zkey};
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
