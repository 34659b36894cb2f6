#pragma once

#include <string>

#include "base/bytes.h"
#include "prover/systems/groth16/ceremony/key_contributions.h"

namespace zkp::apps {

// Formats a hash like snarkjs, as four lines of four words, so that people can compare both.
std::string hash_text(std::string_view title, base::ByteView hash);

// The lines that describe a beacon. Empty if there is none.
std::string beacon_text(const prover::ceremony::Parameters& parameters);

}  // namespace zkp::apps
