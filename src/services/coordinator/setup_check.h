#pragma once

#include <string>

#include "network/store/artifact_store.h"
#include "network/store/store.h"
#include "prover/checker.h"

namespace zkp::services::coordinator {

// The files of a key that a worker made, by their digests.
struct SetupFiles {
  std::string r1cs_digest, zkey_digest;
};

// Checks the files, which the worker has published, like those of a registered circuit. Returns the
// circuit's record.
// unavailable: a file could not be read now. Any other error says what is wrong with the files.
// Blocks, and may take seconds; any thread.
base::Result<network::store::Circuit> check_setup(const statement::CircuitId& circuit,
                                                  const SetupFiles& files,
                                                  const prover::Checker& proofs,
                                                  network::store::ArtifactStore& artifacts);

}  // namespace zkp::services::coordinator
