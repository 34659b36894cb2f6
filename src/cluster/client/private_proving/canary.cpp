#include "cluster/client/private_proving/canary.h"

#include <algorithm>
#include <future>

#include <fmt/format.h>

#include "prover/engine/systems.h"

namespace zkp::cluster::client {

base::Result<KnownKey> KnownKey::open(const std::string& path, const std::string& digest) {
  ZKP_TRY(auto file, files::UserFile::open(path, files::Kind::zkey));
  const prover::systems::ProofSystem& system = prover::engine::system_of_key(file.bytes());
  ZKP_TRY(const prover::systems::PrivateProving* client, private_proving_of(system, path));
  const std::string found = base::digest_name(base::sha256(file.bytes()));
  if (found != digest) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("{}: want the key {}, got {}", path, digest, found)};
  }
  ZKP_TRY(auto key, system.load_key(file.bytes()));
  return KnownKey{std::move(file), std::move(key), *client};
}

base::Result<base::SecretBytes> right_answer(const KnownKey& key, base::ByteView share,
                                             const prover::math::Kernels& kernels,
                                             base::Random& random) {
  return key.key->prove_share(share, {.kernels = kernels, .random = random});
}

base::Result<std::vector<Canary>> send_canaries(const Operators& operators, const KnownKey& key,
                                                const prover::math::Kernels& kernels,
                                                const AskOptions& options) {
  std::vector<base::SecretBytes> shares;
  std::vector<std::future<base::Result<OperatorAnswer>>> asked;
  for (std::size_t i = 0; i < operators.operators.size(); ++i) {
    shares.push_back(key.client.random_share(key.key->wire_count(), options.random));
  }
  for (std::size_t i = 0; i < shares.size(); ++i) {
    asked.push_back(std::async(std::launch::async, [&, i] {
      return ask_operator(operators.operators[i], operators.circuit.zkey, shares[i].reveal(),
                          key.client.answer_bytes(), options);
    }));
  }
  std::vector<Canary> canaries;
  for (std::size_t i = 0; i < shares.size(); ++i) {
    auto answer = asked[i].get();  // The share is in use until this returns.
    Canary canary{std::move(shares[i]), std::move(answer)};
    if (canary.answer.ok()) {
      ZKP_TRY(const base::SecretBytes right,
              right_answer(key, canary.share.reveal(), kernels, options.random));
      canary.is_right = std::ranges::equal(canary.answer->points.reveal(), right.reveal());
    }
    canaries.push_back(std::move(canary));
  }
  return canaries;
}

}  // namespace zkp::cluster::client
