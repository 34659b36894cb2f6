#pragma once

#include "cluster/client/private_proving/ask_operator.h"

namespace zkp::cluster::client {

struct PrivateProof {
  statement::JsonProof proof;  // The proof in snarkjs' format.
  // The receipt of each operator, as in OperatorAnswer.
  std::vector<base::Result<std::string>> receipts;
};

// Has the three operators prove the witness together, each from a secret share. Each call draws new
// randomness, so it is safe to retry. Fails like private_proving::split(), with an operator's name
// if that operator does not answer or its task fails, and with data_loss if an answer is wrong.
base::Result<PrivateProof> prove_privately(const Operators& operators,
                                           const prover::circom::Witness& w,
                                           const AskOptions& options);

}  // namespace zkp::cluster::client
