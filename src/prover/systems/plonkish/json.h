#pragma once

#include <span>
#include <string>
#include <string_view>

#include "base/result.h"
#include "prover/systems/plonkish/dialect.h"

// Reads and writes proofs and verification keys as JSON, with the same bytes as snarkjs. The
// readers fail with invalid_argument and JSON pointers.
namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

// Does not check that the points are on the curve, because the verifier does that.
base::Result<ProofParts> read_proof_json(std::string_view text, const Dialect& dialect);
std::string write_proof_json(const ProofParts& proof, const Dialect& dialect);

base::Result<VerifierKey> read_verification_key_json(std::string_view text, const Dialect& dialect);
std::string write_verification_key_json(const VerifierKey& key, const Dialect& dialect);

std::string write_calldata(const ProofParts& proof, std::span<const Fr> public_signals,
                           const Dialect& dialect);

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
