#pragma once

#include <string>
#include <string_view>

#include "base/bytes.h"

namespace zkp::prover::math {

// Describes a prime for a message about a file of another field, as in "the prime of Goldilocks" or
// "an unknown prime of 61 bits". It knows the primes of circom's option --prime, and the base
// fields of snarkjs' curves.
std::string describe_prime(base::ByteView little_endian);

// Returns what to say about a file that is not for the curve with the title `wanted`, but has this
// prime for its scalars or its base field. If that belongs to our other curve, the file is valid,
// but does not fit the others.
std::string wrong_curve_message(std::string_view wanted, base::ByteView little_endian,
                                bool is_base_field = false);
// Returns that message for a file of the curve with the title `got`.
std::string mixed_curves_message(std::string_view got, std::string_view wanted);

// The end of a message about a mixture of curves, and the start of one about an unknown curve.
inline constexpr std::string_view kOneCurveOnly = "all files of a circuit must be for one curve";
inline constexpr std::string_view kSupportedCurves =
    "only the curves BN254 (bn128) and BLS12-381 (bls12381) are supported";

}  // namespace zkp::prover::math
