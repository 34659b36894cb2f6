#pragma once

#include "cluster/client/private_proving/ask_operator.h"
#include "files/user_file.h"
#include "prover/math/kernels/kernels.h"

// Detects operators that answer wrongly. A canary is a random vector, which an operator cannot tell
// from a real share. As it hides no secret, its sender may publish it with the signed answer.
namespace zkp::cluster::client {

// Holds a .zkey with a given digest. open() fails with invalid_argument if the digest differs.
struct KnownKey {
  static base::Result<KnownKey> open(const std::string& path, const std::string& digest);

  files::UserFile file;
  std::unique_ptr<const prover::systems::LoadedKey> key;
  const prover::systems::PrivateProving& client;
};

// Computes an honest operator's answer. A share that does not fit `key` gives invalid_argument.
base::Result<base::SecretBytes> right_answer(const KnownKey& key, base::ByteView share,
                                             const prover::math::Kernels& kernels,
                                             base::Random& random);

struct Canary {
  base::SecretBytes share;
  base::Result<OperatorAnswer> answer;
  bool is_right = false;
};

// Sends a random vector to each operator, and returns the answers in the order of the operators.
base::Result<std::vector<Canary>> send_canaries(const Operators& operators, const KnownKey& key,
                                                const prover::math::Kernels& kernels,
                                                const AskOptions& options);

}  // namespace zkp::cluster::client
