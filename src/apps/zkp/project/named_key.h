#pragma once

#include "apps/zkp/shared/curve_tools.h"
#include "project/manifest.h"

// Compares the key that zkp.toml names with its circuit. REQUIRES: the circuit is compiled.
namespace zkp::apps {

// An entry of LockFile::setups.
struct SetupOfKey {
  static base::Result<SetupOfKey> of(const std::filesystem::path& zkey, base::ByteView r1cs);

  std::string setup, constraints;
};

// Fails unless the key can be for the circuit's constraints. Returns both digests of SetupOfKey in a
// row, or an empty text unless the key is the result of a ceremony for Groth16.
base::Result<std::string> check_named_key(const project::ProjectCircuit& circuit,
                                          const cli::Environment& environment);

// Returns the entry of LockFile::setups for a key that the project sees for the first time. Only the
// folder of a ceremony confirms it, because any other .r1cs beside the key may have been compiled later.
std::string guess_constraints(const project::ProjectCircuit& circuit, const SetupOfKey& now,
                              const cli::Environment& environment);

base::Error stale_key_of(const project::ProjectCircuit& circuit);

bool has_contributions(const std::filesystem::path& zkey);

}  // namespace zkp::apps
