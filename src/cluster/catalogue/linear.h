#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "prover/circom/constraints/constraint_system.h"

// Linear combinations of wires, which make up the rows of a constraint system.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

namespace math = prover::math;

// A wire of a circuit under construction. Wires are numbered in order of creation; wire 0 is the
// constant 1. The builder's finish functions assign the final numbers.
struct Wire {
  std::uint32_t index = 0;
  friend bool operator==(Wire, Wire) = default;
};

// A sum of coefficient * wire. A constant is a multiple of wire 0.
// Invariant: terms are sorted by wire, each wire occurs at most once, and no coefficient is zero.
// So equal functions have equal terms.
class Linear {
 public:
  Linear() = default;  // The default value is zero.
  Linear(Wire wire) : terms_{{wire.index, math::Fr::one()}} {}
  static Linear constant(const math::Fr& value);
  // Accepts terms in any order, and adds the coefficients of equal wires.
  static Linear from_terms(std::vector<prover::circom::Term> terms);
  // Returns the sum of coefficients[i] * parts[i]. REQUIRES: both spans have the same size.
  static Linear weighted_sum(std::span<const math::Fr> coefficients, std::span<const Linear> parts);

  [[nodiscard]] std::span<const prover::circom::Term> terms() const { return terms_; }
  [[nodiscard]] bool is_constant() const {
    return terms_.empty() || (terms_.size() == 1 && terms_[0].wire == 0);
  }
  // Returns the coefficient of wire 0.
  [[nodiscard]] math::Fr constant_part() const {
    return !terms_.empty() && terms_[0].wire == 0 ? terms_[0].coefficient : math::Fr::zero();
  }

  friend Linear operator+(const Linear& a, const Linear& b) { return sum(a, math::Fr::one(), b); }
  friend Linear operator-(const Linear& a, const Linear& b) { return sum(a, -math::Fr::one(), b); }
  friend Linear operator*(const math::Fr& factor, const Linear& a) { return sum({}, factor, a); }
  friend bool operator==(const Linear&, const Linear&) = default;

 private:
  // Returns a + factor * b.
  static Linear sum(const Linear& a, const math::Fr& factor, const Linear& b);

  std::vector<prover::circom::Term> terms_;
};

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
