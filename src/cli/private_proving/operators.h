#pragma once

#include <array>
#include <string>
#include <string_view>

#include "base/crypto/sha256.h"
#include "cli/client/api_client.h"
#include "prover/systems/proof_system.h"
#include "services/input_seal/input_seal.h"

// operators.json: what a client trusts in private proving (docs/PRIVATE_PROVING.md). Whoever can change
// this file can read the witnesses, so it never comes from an operator.
//
//   {"operators": [{"name": "ada", "url": "https://ada.example", "inputs_key": "BASE64",
//                   "receipts_ca": "PEM", "api_key_file": "ada.key"}, ...],
//    "circuits": {"vote": {"wasm": "vote.wasm", "r1cs": "vote.r1cs", "zkey": "sha256:...",
//                          "verification_key": "verification_key.json"}}}
//
// `zkp operator` prints the entry of an operator. receipts_ca and api_key_file are optional.
namespace zkp::apps {

inline constexpr std::size_t kOperators = prover::PrivateProving::kOperators;

struct Operator {
  std::string name;
  ApiClient api;
  services::InputSeal seal;
  std::string receipts_ca;  // PEM: the CA of the operator's workers. Empty: receipts are not used
};

// Paths, and the digest of the .zkey that all operators use.
struct PrivateCircuit {
  std::string wasm, r1cs, verification_key;
  base::Sha256Digest zkey{};
};

struct Operators {
  std::vector<Operator> operators;  // kOperators of them
  PrivateCircuit circuit;
};

// Reads the file, and the circuit of this name. invalid_argument: what is missing or wrong, with a
// pointer; not_found: the file has no such circuit.
base::Result<Operators> read_operators(const std::string& path, const std::string& circuit);

// Returns the system's side of private proving. Fails with invalid_argument if it has none.
base::Result<const prover::PrivateProving*> private_proving_of(const prover::ProofSystem& system,
                                                               const std::string& key_path);

}  // namespace zkp::apps
