#pragma once

#include <string>

#include "base/bytes.h"

namespace zkp::prover::field {

// For messages about files of another field: "the prime of Goldilocks", "an unknown prime of 61
// bits". Knows the primes of circom's option --prime, and the base fields of snarkjs' curves.
std::string describe_prime(base::ByteView little_endian);

}  // namespace zkp::prover::field
