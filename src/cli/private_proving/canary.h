#pragma once

#include "cli/private_proving/ask_operator.h"
#include "files/user_file.h"
#include "prover/backend/kernels.h"

// Canaries find operators that answer wrongly. A share looks random, so an operator cannot distinguish a
// random vector from one. But whoever sent that vector may show it to others, together with the signed
// answer.
namespace zkp::apps {

// A .zkey with this digest. invalid_argument if the file has another one.
struct KnownKey {
  static base::Result<KnownKey> open(const std::string& path, const std::string& digest);

  files::UserFile file;
  std::unique_ptr<const prover::LoadedKey> key;
  const prover::PrivateProving& client;
};

// The answer of an honest operator, as in OperatorAnswer. invalid_argument if it is no share for this key.
base::Result<base::SecretBytes> right_answer(const KnownKey& key, base::ByteView share,
                                             const prover::backend::Kernels& kernels,
                                             base::Random& random);

struct Canary {
  base::SecretBytes share;
  base::Result<OperatorAnswer> answer;
  bool is_right = false;
};

// Sends a random vector to each operator, and returns what they answer, in their order.
base::Result<std::vector<Canary>> send_canaries(const Operators& operators, const KnownKey& key,
                                                const prover::backend::Kernels& kernels,
                                                const AskOptions& options);

}  // namespace zkp::apps
