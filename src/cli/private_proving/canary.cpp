#include "cli/private_proving/canary.h"

#include <algorithm>
#include <future>

#include <fmt/format.h>

#include "prover/engine/systems.h"
#include "prover/formats/points.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/prove.h"

namespace zkp::apps {

namespace private_proving = prover::private_proving;
using base::SecretBytes;

base::Result<KnownKey> KnownKey::open(const std::string& path, const std::string& digest) {
  ZKP_TRY(auto file, files::UserFile::open(path, files::Kind::zkey));
  ZKP_CHECK(check_has_shares(prover::engine::system_of_key(file.bytes()).name(), path));
  const std::string found = base::digest_name(base::sha256(file.bytes()));
  if (found != digest) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("{}: want the key {}, got {}", path, digest, found)};
  }
  ZKP_TRY(auto key, prover::groth16::view_zkey(file.bytes(), prover::formats::PointChecks::curve));
  return KnownKey{std::move(file), std::move(key)};
}

base::Result<SecretBytes> right_answer(const KnownKey& key, base::ByteView share,
                                       const prover::backend::Kernels& kernels,
                                       base::Random& random) {
  ZKP_TRY(const private_proving::Share read, private_proving::read_share(share));
  ZKP_TRY(const private_proving::Answer answer,
          prover::groth16::prove_share(key.key, read, {.kernels = kernels, .random = random}));
  return private_proving::write_answer(answer);
}

base::Result<std::vector<Canary>> send_canaries(const Operators& operators, const KnownKey& key,
                                                const prover::backend::Kernels& kernels,
                                                const AskOptions& options) {
  std::vector<SecretBytes> shares;
  std::vector<std::future<base::Result<OperatorAnswer>>> asked;
  for (std::size_t i = 0; i < operators.operators.size(); ++i) {
    private_proving::Share share(key.key.wire_count);
    for (auto& value : share.reveal_mutable()) {
      value = private_proving::Fr::random(options.random).to_standard();
    }
    shares.push_back(private_proving::write_share(share));
  }
  for (std::size_t i = 0; i < shares.size(); ++i) {
    asked.push_back(std::async(std::launch::async, [&, i] {
      return ask_operator(operators.operators[i], operators.circuit.zkey, shares[i].reveal(),
                          options);
    }));
  }
  std::vector<Canary> canaries;
  for (std::size_t i = 0; i < shares.size(); ++i) {
    auto answer = asked[i].get();  // The share is in use until this returns.
    Canary canary{std::move(shares[i]), std::move(answer)};
    if (canary.answer.ok()) {
      ZKP_TRY(const SecretBytes right,
              right_answer(key, canary.share.reveal(), kernels, options.random));
      canary.is_right = std::ranges::equal(canary.answer->points.reveal(), right.reveal());
    }
    canaries.push_back(std::move(canary));
  }
  return canaries;
}

}  // namespace zkp::apps
