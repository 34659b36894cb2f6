#include "cli/private_proving/prove_privately.h"

#include <future>
#include <mutex>
#include <optional>

#include <fmt/format.h>

#include "files/user_file.h"
#include "prover/formats/r1cs.h"
#include "prover/systems/groth16/formats/json.h"

namespace zkp::apps {

namespace private_proving = prover::private_proving;
using private_proving::kOperators;

namespace {

// Sends each operator its share, and returns the answers. The first failure cancels the others.
base::Result<std::vector<OperatorAnswer>> ask_all(const Operators& operators,
                                                  const private_proving::Attempt& attempt,
                                                  const AskOptions& options) {
  std::stop_source stop;
  const std::stop_callback on_stop(options.stop, [&] { stop.request_stop(); });
  std::mutex mutex;
  std::optional<base::Error> failure;  // Later failures only follow from this first one.
  const auto ask = [&](std::size_t i) -> std::optional<OperatorAnswer> {
    const Operator& op = operators.operators[i];
    const base::SecretBytes share = private_proving::write_share(attempt.shares[i]);
    auto answer = ask_operator(op, operators.circuit.zkey, share.reveal(),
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
                                           const prover::circuit::Witness& w,
                                           const AskOptions& options) {
  const PrivateCircuit& circuit = operators.circuit;
  ZKP_TRY(const auto r1cs, files::UserFile::open(circuit.r1cs, files::Kind::r1cs));
  ZKP_TRY(const auto system, prover::formats::read_r1cs(r1cs.bytes()));
  ZKP_TRY(const auto key_file, files::UserFile::open(circuit.verification_key, files::Kind::json));
  ZKP_TRY(const auto key, prover::groth16::read_verification_key_json(key_file.text()));
  ZKP_TRY(const private_proving::Attempt attempt,
          private_proving::split(system, w, options.random));

  ZKP_TRY(auto answers, ask_all(operators, attempt, options));
  std::array<base::ByteView, kOperators> points;
  PrivateProof made;
  for (std::size_t i = 0; i < kOperators; ++i) {
    points[i] = answers[i].points.reveal();
    made.receipts.push_back(std::move(answers[i].receipt));
  }
  ZKP_TRY(const auto proof,
          private_proving::combine(key, attempt.public_signals, points, options.random));
  made.proof = {.proof_json = prover::groth16::write_proof_json(proof),
                .public_signals_json = prover::groth16::write_public_json(attempt.public_signals)};
  return made;
}

}  // namespace zkp::apps
