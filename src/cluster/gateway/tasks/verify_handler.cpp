#include "cluster/gateway/tasks/verify_handler.h"

#include "base/json/json_text.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"
#include "statement/canonical_signals.h"

namespace zkp::cluster::gateway {
namespace {

using nlohmann::json;

struct ProofToVerify {
  std::string circuit_type;
  statement::JsonProof proof;
  bool allows_insecure_setup = false;
};

base::Status check_spelling(std::string_view signals_json, bool is_strict) {
  using statement::Integers;
  const base::Status canonical = statement::check_canonical_signals(
      signals_json, is_strict ? Integers::refuse : Integers::accept);
  if (canonical.ok() || is_strict) return canonical;
  Error error = canonical.error();
  error.message += R"(. With "lenient": true, other spellings are accepted)";
  return error;
}

base::Result<ProofToVerify> read_claim(std::string_view text) {
  ZKP_TRY(const json body, base::parse_json(text));
  BodyReader reader;
  ProofToVerify claim;
  bool is_strict = false, is_lenient = false;
  if (reader.is_object(body, "",
                       {"circuit_type", "proof", "public_signals", "strict", "lenient",
                        "allow_insecure_setup"})) {
    is_strict = reader.flag(body, "strict");
    is_lenient = reader.flag(body, "lenient");
    if (is_strict && is_lenient) reader.refuse("/lenient", "want either strict or lenient");
    claim.allows_insecure_setup = reader.flag(body, "allow_insecure_setup");
    claim.circuit_type = reader.name(body, "circuit_type");
    for (const char* member : {"proof", "public_signals"}) {
      if (!body.contains(member)) reader.refuse(std::string("/") + member, "is missing");
    }
  }
  ZKP_CHECK(std::move(reader).status());
  claim.proof = {base::to_string(base::write_json(body["proof"]).reveal()),
                 base::to_string(base::write_json(body["public_signals"]).reveal())};
  if (!is_lenient) ZKP_CHECK(check_spelling(claim.proof.public_signals_json, is_strict));
  return claim;
}

}  // namespace

base::Result<http::Response> verify_proof(const http::Request& request, std::string_view body,
                                          const CircuitDirectory& directory,
                                          const proofs::Checker& checker) {
  ZKP_TRY(const ProofToVerify claim, read_claim(body));
  auto circuit = directory.find_for_proofs(project_of(request), claim.circuit_type);
  if (!circuit.ok()) {
    const ErrorCode code = circuit.error().code;
    const bool is_wrong_name = code == ErrorCode::invalid_argument || code == ErrorCode::not_found;
    return is_wrong_name ? in_member("/circuit_type", circuit.error()) : circuit.error();
  }
  const bool allows_insecure_setup =
      claim.allows_insecure_setup || request.query_value("allow_insecure_setup") == "true";
  ZKP_TRY(const auto warnings, check_key_use(*circuit, prover::systems::KeyUse::verdict,
                                             allows_insecure_setup, checker));
  ZKP_TRY(const auto verifier, checker.verifier(circuit->verification_key_json));
  const auto verified = verifier->verify(claim.proof);
  if (!verified.ok() && verified.error().code != ErrorCode::failed_precondition) {
    return verified.error();
  }
  nlohmann::ordered_json verdict{
      {"verified", verified.ok()},
      {"circuit", circuit->id.id_in_project()},
      {"proof_system", statement::protocol_of(circuit->proof_system)},
      {"curve", statement::curve_of(circuit->proof_system)},
      {"reason", verified.ok() ? "the pairing equation holds" : verified.error().message}};
  if (!warnings.empty()) verdict["key_warnings"] = warnings;
  return json_reply(200, verdict);
}

}  // namespace zkp::cluster::gateway
