#pragma once

#include <string>

#include "base/bytes.h"

namespace zkp::prover::field {

// Describes a prime for a message about a file of another field, as in "the prime of Goldilocks" or
// "an unknown prime of 61 bits". It knows the primes of circom's option --prime, and the base
// fields of snarkjs' curves.
std::string describe_prime(base::ByteView little_endian);

}  // namespace zkp::prover::field
