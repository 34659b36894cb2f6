#pragma once

#include <string>

#include "base/bytes.h"
#include "cli/output/voice.h"
#include "prover/tools/contribution.h"

// The texts that the commands of both phases of a ceremony print.
namespace zkp::apps {

// Formats a hash like snarkjs, as four lines of four words, so that people can compare both.
std::string hash_text(std::string_view title, base::ByteView hash);

// Returns the lines that snarkjs prints when it makes the first key of Groth16.
Entries setup_entries(base::ByteView circuit_hash);

// Returns the lines that describe the contribution's beacon, if it has one.
Entries beacon_lines(const prover::ceremony::Parameters& parameters);

}  // namespace zkp::apps
