#include "apps/zkp/calldata.h"

#include "prover/engine/systems.h"

namespace zkp::apps {

bool is_task(const Json& answer) {
  return answer.contains("task_id") || answer.contains("result") || answer.contains("proof");
}

base::Result<statement::Proof> proof_in_task(const Json& answer) {
  const Json& inner = member_at(answer, "result");
  const Json& result = inner.is_null() ? answer : inner;
  // JavaScript's fullProve() calls the signals publicSignals.
  const char* const name = result.contains("publicSignals") ? "publicSignals" : "public_signals";
  const Json &proof = member_at(result, "proof"), &signals = member_at(result, name);
  if (proof.is_null() || signals.is_null()) {
    const std::string status = text_at(answer, "status");
    return base::Error{base::ErrorCode::invalid_argument,
                       "there is no proof" + (status.empty() ? "" : ": the task is " + status)};
  }
  return statement::Proof{proof.dump(), signals.dump()};
}

base::Result<std::string> calldata_of(const Json& answer) {
  ZKP_TRY(const statement::Proof texts, proof_in_task(answer));
  return prover::engine::system_of_json(texts.proof_json).solidity_calldata(texts);
}

}  // namespace zkp::apps
