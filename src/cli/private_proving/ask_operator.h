#pragma once

#include <stop_token>

#include "cli/private_proving/operators.h"

namespace zkp::apps {

struct AskOptions {
  base::Random& random;
  int timeout_s = 600;
  std::stop_token stop = {};
};

// What an operator answers to a share. Nobody has checked whether it is right.
struct OperatorAnswer {
  base::SecretBytes points;  // see private_proving::read_answer(). Empty if it cannot be decrypted
  // Verified: the operator has signed exactly this answer to exactly this share. Or why there is none.
  // With two operators' receipts, anybody can test guesses of the witness.
  base::Result<std::string> receipt;
};

// The name of the file for an operator's receipt.
std::string receipt_file_of(const std::string& operator_name);

// Encrypts the share for the operator, sends it, and waits for the answer. Nothing but the circuit and
// the time links it to the shares of others. The task does not outlive the call, unless that is
// interrupted before the network has answered.
// Errors are those of the network, or of the operator's task.
base::Result<OperatorAnswer> ask_operator(const Operator& op, const base::Sha256Digest& zkey,
                                          base::ByteView share, std::size_t answer_bytes,
                                          const AskOptions& options);

}  // namespace zkp::apps
