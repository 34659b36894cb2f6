#include "cluster/client/private_proving/prove_privately.h"

#include <future>
#include <mutex>
#include <optional>

#include <fmt/format.h>

#include "files/user_file.h"
#include "prover/engine/systems.h"

namespace zkp::cluster::client {

namespace {

// Sends each operator its share, and returns the answers. The first failure cancels the others.
base::Result<std::vector<OperatorAnswer>> ask_all(
    const Operators& operators, const prover::systems::PrivateProving::Shares& attempt,
    std::size_t answer_bytes, const AskOptions& options) {
  std::stop_source stop;
  const std::stop_callback on_stop(options.stop, [&] { stop.request_stop(); });
  std::mutex mutex;
  std::optional<base::Error> failure;  // Later failures only follow from this first one.
  const auto ask = [&](std::size_t i) -> std::optional<OperatorAnswer> {
    const Operator& op = operators.operators[i];
    auto answer = ask_operator(op, operators.circuit.zkey, attempt.shares[i].reveal(), answer_bytes,
                               {options.random, options.timeout_s, stop.get_token()});
    if (answer.ok()) return *std::move(answer);
    {
      const std::lock_guard lock(mutex);
      if (!failure) {
        failure = std::move(answer).error();
        failure->message = fmt::format("operator {}: {}", op.name, failure->message);
      }
    }
    stop.request_stop();
    return std::nullopt;
  };
  std::vector<std::future<std::optional<OperatorAnswer>>> asked;
  for (std::size_t i = 0; i < kOperators; ++i) {
    asked.push_back(std::async(std::launch::async, ask, i));
  }
  std::vector<OperatorAnswer> answers;
  for (auto& one : asked) {
    if (auto answer = one.get()) answers.push_back(*std::move(answer));
  }
  if (failure) return *failure;
  return answers;
}

}  // namespace

base::Result<PrivateProof> prove_privately(const Operators& operators,
                                           const prover::circom::Witness& w,
                                           const AskOptions& options) {
  const PrivateCircuit& circuit = operators.circuit;
  ZKP_TRY(const auto r1cs, files::UserFile::open(circuit.r1cs, files::Kind::r1cs));
  ZKP_TRY(const auto key, files::UserFile::open(circuit.verification_key, files::Kind::json));
  const prover::systems::ProofSystem& system = prover::engine::system_of_json(key.text());
  ZKP_TRY(const auto* client, private_proving_of(system, circuit.verification_key));
  // No share is sent if the key cannot be read.
  ZKP_CHECK(system.normalize_verification_key(key.text()));

  ZKP_TRY(const auto attempt, client->split(r1cs.bytes(), w, options.random));
  ZKP_TRY(auto answers, ask_all(operators, attempt, client->answer_bytes(), options));
  std::array<base::ByteView, kOperators> points;
  PrivateProof result;
  for (std::size_t i = 0; i < kOperators; ++i) {
    points[i] = answers[i].points.reveal();
    result.receipts.push_back(std::move(answers[i].receipt));
  }
  result.proof.public_signals_json = attempt.public_signals_json;
  ZKP_TRY(result.proof.proof_json,
          client->combine(key.text(), attempt.public_signals_json, points, options.random));
  return result;
}

}  // namespace zkp::cluster::client
