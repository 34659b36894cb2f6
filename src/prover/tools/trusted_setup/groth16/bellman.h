#pragma once

#include <string>

#include "base/os/new_file.h"
#include "prover/tools/trusted_setup/groth16/bellman_layout.h"

// A contribution to a key in three steps: export to bellman's format, contribute (which other
// programs can do too), and import. Each step writes its file piece by piece, and holds at most the
// points of H in memory. Threads and errors are as for KeySetup (tools/key_setup.h).
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// Writes the bytes of `snarkjs zkey export bellman`.
base::Status export_bellman(const systems::groth16::ZkeyLayout& key, const base::Append& out,
                            const Job& job);

// Multiplies delta by a secret from `generator`, divides H and L by it, and writes the new
// parameters. Returns the hash of the contribution.
base::Result<TranscriptHash> contribute_to_bellman(const BellmanLayout& parameters,
                                                   math::ChaCha& generator, const base::Append& out,
                                                   const Job& job);

// Writes the bytes of `snarkjs zkey import bellman`: the key with the delta, H and L of the
// parameters, and with their new contributions under this name. Returns these contributions, which
// only verify_key() checks fully. Fails with failed_precondition if they do not continue the key's
// ceremony.
base::Result<std::vector<KeyContribution>> import_bellman(const systems::groth16::ZkeyLayout& key,
                                                          const BellmanLayout& parameters,
                                                          const std::string& name,
                                                          const base::Append& out, const Job& job);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
