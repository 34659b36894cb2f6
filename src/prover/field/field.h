#pragma once

#include "prover/curves/this_curve.h"
#include "prover/field/prime_field.h"

// The two prime fields of the curve.
namespace zkp::prover::field {

inline namespace ZKP_CURVE {

// The scalar field, whose modulus r is the order of the groups. Circuits compute in it.
using Fr = PrimeField<this_curve::FrParams>;
// The base field with the modulus q, to which the coordinates of points belong.
using Fq = PrimeField<this_curve::FqParams>;
static_assert(std::is_same_v<Fr::Integer, Uint256>);

// Converts a constant of `this_curve`.
template <class Field>
constexpr Field constant(const std::uint64_t (&words)[Field::kWords]) {
  return Field::from_standard(std::to_array(words));
}

}  // namespace ZKP_CURVE

extern template struct PrimeField<this_curve::FrParams>;
extern template struct PrimeField<this_curve::FqParams>;

}  // namespace zkp::prover::field
