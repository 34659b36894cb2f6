#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "base/result.h"
#include "prover/ceremony/parameters.h"

// The arguments that both phases of a ceremony have.
namespace zkp::apps {

// For CLI::Option::transform(). snarkjs reads numbers with JavaScript's parseInt(): "010" is 10, "0x10"
// is 16, and what follows the digits is ignored. Returns other texts unchanged.
std::string read_as_parse_int(const std::string& argument);

struct BeaconWords {
  std::string value;
  unsigned iterations_log = 0;

  void declare(CLI::App& command);
  // invalid_argument if the value is not hexadecimal. It may begin with 0x.
  [[nodiscard]] base::Result<prover::ceremony::Beacon> read() const;
};

}  // namespace zkp::apps
