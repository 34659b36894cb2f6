#pragma once

#include <algorithm>

#include "prover/circom/constraints/constraint_system.h"
#include "prover/circom/constraints/interval.h"

// Linear combinations of wires. Their terms are sorted by wire, and no coefficient is 0. Wire 0 is
// the constant 1.
namespace zkp::prover::tools::check::inline ZKP_CURVE {

using circom::Capped;
using circom::FieldInterval;
using circom::Term;
using math::Fr;

using Wire = std::uint32_t;
using Row = std::uint32_t;
inline constexpr std::uint32_t kNone = ~std::uint32_t{0};

using Combination = std::vector<Term>;
using Terms = std::span<const Term>;

// Sorts any terms, adds up those of one wire, and drops zeros.
void tidy(Combination& terms);
// Returns x + factor * y.
Combination plus(Terms x, const Fr& factor, Terms y);
Fr coefficient_of(Wire wire, Terms terms);
inline bool has_wire(Terms terms, Wire wire) { return !coefficient_of(wire, terms).is_zero(); }
inline Terms without_constant(Terms terms) {
  return terms.subspan(!terms.empty() && terms[0].wire == 0 ? 1 : 0);
}
// Returns whether both are nonzero, and one is a multiple of the other.
bool are_proportional(Terms x, Terms y);
// Returns whether x - k y is a nonzero constant for some k, so that x and y are never both 0.
bool exclude_each_other(Terms x, Terms y);

// Works like Fr::inverse(), but is quick for 1 and -1.
Fr inverse_of(const Fr& value);
// Returns k if the number is 2^k.
std::optional<std::size_t> exponent_of(const Capped& number);
// Returns the roots of a x^2 + b x + c. REQUIRES: a and b are not both 0.
std::vector<Fr> roots_of(const Fr& a, const Fr& b, const Fr& c);

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
