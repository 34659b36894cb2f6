#pragma once

#include <stop_token>

#include "cluster/client/private_proving/operators.h"

// Sends one secret share of a witness to one operator, which is a party that runs its own network.
namespace zkp::cluster::client {

struct AskOptions {
  base::Random& random;
  int timeout_s = 600;
  std::stop_token stop = {};
};

// Holds an operator's answer to a share. The answer has not been checked for correctness.
struct OperatorAnswer {
  // private_proving::read_answer() parses these bytes. They are empty if decryption has failed.
  base::SecretBytes points;
  // The verified receipt, in which the operator has signed this answer to this share, or the reason
  // why there is none. With two operators' receipts, anybody can test guesses of the witness.
  base::Result<std::string> receipt;
};

std::string receipt_file_of(const std::string& operator_name);

// Encrypts the share for the operator, sends it, and waits for the answer. Only the circuit and the
// time of sending link it to the other operators' shares. If the wait fails, the task is cancelled,
// unless the network has not yet returned its id. Errors come from the network or the task.
base::Result<OperatorAnswer> ask_operator(const Operator& op, const base::Sha256Digest& zkey,
                                          base::ByteView share, std::size_t answer_bytes,
                                          const AskOptions& options);

}  // namespace zkp::cluster::client
