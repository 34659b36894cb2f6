#pragma once

#include "cli/private_proving/ask_operator.h"

namespace zkp::apps {

struct PrivateProof {
  statement::Proof proof;  // as snarkjs writes it
  // Of each operator, see OperatorAnswer.
  std::vector<base::Result<std::string>> receipts;
};

// Has the three operators prove the witness together. Each call draws new randomness. If it fails, the
// witness may be proved again.
// Errors: those of private_proving::split(); of an operator, with its name: it does not answer, or its
// task failed; data_loss if an answer is wrong.
base::Result<PrivateProof> prove_privately(const Operators& operators,
                                           const prover::circuit::Witness& w,
                                           const AskOptions& options);

}  // namespace zkp::apps
