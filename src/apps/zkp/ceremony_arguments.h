#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "base/result.h"
#include "prover/tools/contribution.h"

// The arguments that both phases of a ceremony have.
namespace zkp::apps {

// Normalizes a number for CLI::Option::transform(). snarkjs reads numbers with JavaScript's
// parseInt(), so "010" is 10, "0x10" is 16, and trailing text is ignored. Other texts are
// unchanged.
std::string read_as_parse_int(const std::string& argument);

// Adds the option --entropy.
void declare_entropy(CLI::App& command, std::string& entropy);

// Returns the seed of the beacon if there is one, and otherwise a random one.
base::Result<prover::ceremony::Seed> seed_for(const prover::ceremony::Parameters& parameters,
                                              std::string_view entropy, const prover::Job& job);

struct BeaconOptions {
  std::string value;
  unsigned iterations_log = 0;

  void declare(CLI::App& command);
  // Fails with invalid_argument if the value is not hexadecimal. It may begin with 0x.
  [[nodiscard]] base::Result<prover::ceremony::Beacon> read() const;
};

}  // namespace zkp::apps
