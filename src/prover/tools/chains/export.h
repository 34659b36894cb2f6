#pragma once

#include <optional>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "prover/systems/proof_verifier.h"
#include "prover/tools/chains/targets.h"

// Exports Groth16 keys and proofs for other chains, for `zkp export` and the JavaScript client.
namespace zkp::prover::tools::chains {

// The JSON files to export. REQUIRES: At least one of the two members is present.
struct Documents {
  std::optional<std::string> verification_key;
  std::optional<statement::JsonProof> proof;
};

// Returns the object that docs/guides/verifiers.md#other-chains describes, with bytes as
// hexadecimal texts. A proof is verified if its key is given. The subject of an error is the file
// at fault, and the reason is that of its reader or one of these:
//   unsupported_curve  the target has no verifier for this curve
//   mismatch           the proof system is not Groth16, or there are too many signals
//   invalid_proof      the proof does not belong to the key and the signals
base::Result<nlohmann::ordered_json> export_for(const Target& target, const Documents& documents,
                                                const systems::VerifierOptions& options);

}  // namespace zkp::prover::tools::chains
