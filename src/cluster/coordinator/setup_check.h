#pragma once

#include <string>

#include "cluster/proofs/checker.h"
#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"

namespace zkp::cluster::coordinator {

// The digests of the files that a worker has made for a built-in circuit.
struct SetupDigests {
  std::string r1cs_digest, zkey_digest;
  std::string_view secrets;  // The secrets of the setup show that the key is right.
};

// Validates the files that a worker has published, down to each point of the key, and returns the
// circuit's record. Fails with unavailable if a file cannot be read at present; any other error
// says what is wrong with the files. Can block for seconds. Thread-safe.
base::Result<store::Circuit> check_setup(const statement::CircuitId& circuit,
                                         const SetupDigests& files, const proofs::Checker& checker,
                                         store::ArtifactStore& artifacts);

}  // namespace zkp::cluster::coordinator
