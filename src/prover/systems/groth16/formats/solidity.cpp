#include "prover/systems/groth16/formats/solidity.h"

#include "prover/solidity/contract.h"
#include "prover/systems/groth16/formats/json.h"

namespace zkp::prover::groth16 {

std::string write_solidity_verifier(const VerifyingKey& key) {
  return solidity::contract_for(write_verification_key_json(key));
}

}  // namespace zkp::prover::groth16
