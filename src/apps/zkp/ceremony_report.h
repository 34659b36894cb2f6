#pragma once

#include <string>

#include "base/bytes.h"
#include "cli/output/voice.h"
#include "prover/tools/contribution.h"

namespace zkp::apps {

// Formats a hash like snarkjs, as four lines of four words, so that people can compare both.
std::string hash_text(std::string_view title, base::ByteView hash);

// What snarkjs prints when it makes the first key of Groth16.
Entries setup_entries(base::ByteView circuit_hash);

// The lines that describe a beacon. Empty if there is none.
Entries beacon_lines(const prover::ceremony::Parameters& parameters);

}  // namespace zkp::apps
