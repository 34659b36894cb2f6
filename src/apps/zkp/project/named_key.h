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
// row, or an empty text if the key itself shows all its constraints.
base::Result<std::string> check_named_key(const project::ProjectCircuit& circuit,
                                          const cli::Environment& environment);

// Returns the digest of the constraints that lie beside the key, as they do in the folder of a
// ceremony. Returns an empty text if there are none, or if they do not fit the key.
std::string constraints_beside_key(const project::ProjectCircuit& circuit,
                                   const cli::Environment& environment);

base::Error stale_key_of(const project::ProjectCircuit& circuit);

bool has_contributions(const std::filesystem::path& zkey);

}  // namespace zkp::apps
