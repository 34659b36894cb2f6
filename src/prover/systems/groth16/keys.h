#pragma once

#include <array>
#include <memory>
#include <vector>

#include "base/bytes.h"
#include "base/unaligned_span.h"
#include "prover/circuit/constraint_system.h"
#include "prover/curve/point.h"

namespace zkp::prover::groth16 {

using curve::G1Affine;
using curve::G2Affine;
using field::Fr;

// The key that verifies proofs of one circuit.
struct VerifyingKey {
  G1Affine alpha1;
  G2Affine beta2, gamma2, delta2;
  std::vector<G1Affine> ic;  // public_count() + 1 points

  [[nodiscard]] std::size_t public_count() const { return ic.size() - 1; }
  friend bool operator==(const VerifyingKey&, const VerifyingKey&) = default;
};

// A Groth16 proof. Proofs are malleable: from a valid one anybody can derive others of the same
// statement. So a proof must not be used as an identifier.
struct Proof {
  G1Affine a;
  G2Affine b;
  G1Affine c;
  friend bool operator==(const Proof&, const Proof&) = default;
};

// An entry of the matrix A or B, with the bytes of a .zkey. coefficient_r2 is the coefficient times
// 2^512 mod r, as 32-bit limbs. Its Montgomery multiplication by a witness value in standard form
// gives the product in Montgomery form.
struct KeyTerm {
  std::uint32_t matrix;  // 0: A, 1: B
  std::uint32_t row, wire;
  std::array<std::uint32_t, 8> coefficient_r2;
  friend bool operator==(const KeyTerm&, const KeyTerm&) = default;
};
static_assert(sizeof(KeyTerm) == 44);

// The parts of a proving key that do not grow with the circuit, except for public signals.
struct ProvingKeyHeader {
  VerifyingKey verifying;
  G1Affine beta1, delta1;
  std::uint32_t wire_count = 0;
  std::uint32_t public_count = 0;  // without wire 0
  std::uint32_t domain_log = 0;

  [[nodiscard]] std::size_t domain_size() const { return std::size_t{1} << domain_log; }
};

// The key that proves one circuit, in memory. Number of points:
//   a, b1, b2  wire_count
//   c          wire_count - public_count - 1, without wire 0 and the public wires
//   h          domain_size(): L_{2i+1}(tau) / delta, of the domain of twice the size
// domain_size() is the smallest power of two greater than constraints + public_count. Row
// constraints + i of A is 1 * wire i, for i from 0 to public_count.
struct ProvingKey : ProvingKeyHeader {
  std::vector<KeyTerm> terms;  // by row
  std::vector<G1Affine> a, b1, c, h;
  std::vector<G2Affine> b2;
  base::Bytes contributions;  // of the ceremony: section 10 of a .zkey
};

// What the prover needs of a ProvingKey. The lists may be in a mapped .zkey.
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
  // Set if the file has the terms in another order: the memory that `terms` refers to.
  std::shared_ptr<const std::vector<KeyTerm>> sorted_terms = {};
};

}  // namespace zkp::prover::groth16
