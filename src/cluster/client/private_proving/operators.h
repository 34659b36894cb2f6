#pragma once

#include <string>

#include "base/crypto/sha256.h"
#include "cluster/client/api_client.h"
#include "cluster/input_seal/input_seal.h"
#include "prover/systems/proof_system.h"

// Reads operators.json, which lists what a client trusts in private proving (see PRIVATE_PROVING.md
// in docs). Anyone who can change it can read the witnesses, so it never comes from an operator.
//
//   {"operators": [{"name": "ada", "url": "https://ada.example", "inputs_key": "BASE64",
//                   "receipts_ca": "PEM", "api_key_file": "ada.key"}, ...],
//    "circuits": {"vote": {"wasm": "vote.wasm", "r1cs": "vote.r1cs", "zkey": "sha256:...",
//                          "verification_key": "verification_key.json"}}}
//
// `zkp operator` prints the entry of an operator. receipts_ca and api_key_file are optional.
namespace zkp::cluster::client {

inline constexpr std::size_t kOperators = prover::systems::PrivateProving::kOperators;

struct Operator {
  std::string name;
  ApiClient api;
  InputSeal seal;           // The public key that encrypts this operator's shares.
  std::string receipts_ca;  // The workers' CA as PEM. Without it, receipts are ignored.
};

// Holds the paths of a circuit's files, and the digest of the .zkey that all operators use.
struct PrivateCircuit {
  std::string wasm, r1cs, verification_key;
  base::Sha256Digest zkey{};
};

struct Operators {
  std::vector<Operator> operators;  // There are exactly kOperators.
  PrivateCircuit circuit;
};

// Reads the operators and the named circuit. Fails with invalid_argument and a JSON pointer if
// something is missing or wrong, and with not_found if the file has no such circuit.
base::Result<Operators> read_operators(const std::string& path, const std::string& circuit);

// Returns the proof system's functions for private proving, or invalid_argument if it has none.
base::Result<const prover::systems::PrivateProving*> private_proving_of(
    const prover::systems::ProofSystem& system, const std::string& key_path);

}  // namespace zkp::cluster::client
