#include "apps/zkp/shared/calldata.h"

#include "base/json/json_text.h"
#include "prover/circom/formats/generic/json_kind.h"
#include "prover/engine/systems.h"

namespace zkp::apps {
namespace {

constexpr const char* kNamesOfSignals[] = {"public_signals", "publicSignals", "pub_signals",
                                           "pubSignals",     "public_inputs", "publicInputs"};

bool is_proof(const nlohmann::json& value) {
  return prover::circom::json_facts_of(value).kind == prover::circom::JsonKind::proof;
}

std::string with_all_digits(const nlohmann::json& value) {
  return base::to_string(base::write_json(value).reveal());
}

}  // namespace

base::Result<std::optional<statement::JsonProof>> find_proof(std::string_view text) {
  const auto document = base::parse_json(text);
  if (!document.ok()) return {std::nullopt};
  const auto inner = [](const nlohmann::json& outer, const char* name) {
    return outer.contains(name) && outer[name].is_object() ? &outer[name] : &outer;
  };
  const nlohmann::json* const result = inner(*document, "result");
  const nlohmann::json* const proof = inner(*result, "proof");
  if (!is_proof(*proof)) {
    if (!document->contains("task_id")) return {std::nullopt};
    const std::string status = cli::text_at(cli::Json::parse(text, nullptr, false), "status");
    return base::Error{base::ErrorCode::invalid_argument,
                       "there is no proof" + (status.empty() ? "" : ": the task is " + status)};
  }
  statement::JsonProof found{.proof_json = with_all_digits(*proof), .public_signals_json = ""};
  bool has_list = false;
  bool is_ambiguous =
      document->contains("proof") && result != &*document && document->at("proof") != *proof;
  for (const nlohmann::json* holder : {&*document, result, proof}) {
    is_ambiguous = is_ambiguous || (holder != proof && is_proof(*holder));
    for (const char* name : kNamesOfSignals) {
      if (!holder->contains(name)) continue;
      has_list = has_list || holder->at(name).is_array();
      const std::string earlier =
          std::exchange(found.public_signals_json, with_all_digits(holder->at(name)));
      is_ambiguous = is_ambiguous || !(earlier.empty() || earlier == found.public_signals_json);
    }
  }
  if (!has_list) found.public_signals_json.clear();
  if (has_list && is_ambiguous) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "it has two different proofs or lists of public signals: remove one",
                       base::Reason::malformed, base::Subject::public_signals};
  }
  return {std::move(found)};
}

base::Result<std::string> calldata_of(const cli::Json& answer) {
  ZKP_TRY(const auto proof, find_proof(answer.dump()));
  if (!proof) return base::Error{base::ErrorCode::invalid_argument, "there is no proof"};
  return prover::engine::system_of_json(proof->proof_json).solidity_calldata(*proof);
}

}  // namespace zkp::apps
