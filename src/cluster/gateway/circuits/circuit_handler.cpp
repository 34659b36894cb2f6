#include "cluster/gateway/circuits/circuit_handler.h"

#include <algorithm>

#include "cluster/gateway/circuits/circuit_json.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/requests/request_parameters.h"
#include "cluster/gateway/tasks/task_json.h"

namespace zkp::cluster::gateway {
namespace {

using nlohmann::ordered_json;
using store::Circuit;

// A response lists at most this many versions of a registered circuit, or sizes of a built-in one.
constexpr std::size_t kMaxVersions = 100;

std::string name_of(const http::Request& request) {
  std::string name = request.parameter("type");
  if (request.parameters.contains("sizes")) name += "/" + request.parameter("sizes");
  if (const auto shape = request.query_value("shape"); shape && !shape->empty()) {
    name = shape->find('/') == std::string_view::npos ? name + "/" + std::string(*shape)
                                                      : std::string(*shape);
  }
  return name;
}

ordered_json field_json(const statement::InputField& field) {
  return {{"name", field.name},
          {"private", field.is_private},
          {"list", field.is_list},
          {"optional", field.optional},
          {"description", field.description}};
}

// Returns the JSON of a family, without its circuits.
ordered_json family_json(const proofs::FamilyInfo& family) {
  const statement::CatalogueEntry& entry = family.entry;
  ordered_json json{{"circuit_type", entry.name}, {"statement", entry.statement}};
  json["public_signals"] = ordered_json::array();
  for (const auto signal : entry.public_signals) json["public_signals"].push_back(signal);
  json["inputs"] = ordered_json::array();
  for (const auto& field : entry.fields) json["inputs"].push_back(field_json(field));
  json["example"] = {{"circuit", entry.example_shape},
                     {"constraint_count", family.example_constraint_count}};
  return json;
}

// Adds the circuit's latest failed task, which shows why the trial has not succeeded yet. Searches
// only the last 50 failed tasks of all versions.
base::Status add_failed_task(const Circuit& circuit, const Caller& caller, store::Store& store,
                             ordered_json& json) {
  const statement::CircuitName name = circuit.id.name();
  ZKP_TRY(const auto failed, store.tasks().list({.project = name.project,
                                                 .status = task::Status::failed,
                                                 .circuit_type = name.name,
                                                 .before = std::nullopt}));
  const auto task = std::ranges::find_if(failed, [&](const task::Task& failed_task) {
    return failed_task.statement.circuit == circuit.id;
  });
  if (task != failed.end()) json["failed_task"] = task_summary_json(*task, caller);
  return {};
}

}  // namespace

base::Result<std::vector<Circuit>> CircuitHandler::circuits_of(const statement::CircuitName& name) {
  return store_.circuits().circuits_of(name, kMaxVersions);
}

base::Result<ordered_json> CircuitHandler::family_with_circuits(const proofs::FamilyInfo& family) {
  ZKP_TRY(const auto circuits,
          circuits_of({.project = {}, .name = std::string(family.entry.name)}));
  ordered_json json = family_json(family);
  json["circuits"] = ordered_json::array();
  for (const Circuit& circuit : circuits) {
    json["circuits"].push_back(circuit_json(circuit));
  }
  return json;
}

base::Result<Circuit> CircuitHandler::find_ready(const Request& request) {
  return directory_.find_ready(project_of(request), name_of(request));
}

CircuitHandler::Reply CircuitHandler::list(const Request& request) {
  ZKP_TRY(const std::size_t limit, limit_of(request));
  const std::string last = cursor_of(request);
  ZKP_TRY(auto circuits,
          store_.circuits().registered_circuits({project_of(request), last}, limit + 1));
  ordered_json body{{"circuits", ordered_json::array()}};
  if (store::end_page(circuits, limit)) body["next_cursor"] = circuits.back().id.name().name;
  if (last.empty()) {
    for (const proofs::FamilyInfo& family : checker_.families()) {
      ZKP_TRY(body["circuits"].emplace_back(), family_with_circuits(family));
    }
  }
  for (const Circuit& circuit : circuits) {
    body["circuits"].push_back(circuit_json(circuit));
  }
  return json_reply(200, body);
}

CircuitHandler::Reply CircuitHandler::get(const Request& request) {
  const std::string name = name_of(request);
  const proofs::FamilyInfo* family = directory_.find_family(name);
  if (family == nullptr) return get_registered(request, name);
  if (family->entry.name == name) {
    ZKP_TRY(const ordered_json json, family_with_circuits(*family));
    return json_reply(200, json);
  }
  ZKP_TRY(const auto shape, directory_.find_shape(name));
  ZKP_TRY(const auto circuit, store_.circuits().find_circuit(shape));
  return json_reply(200, circuit_json(circuit));
}

// Describes one version of a registered circuit, and lists the names of the latest versions.
CircuitHandler::Reply CircuitHandler::get_registered(const Request& request,
                                                     const std::string& name) {
  ZKP_TRY(const auto circuit, directory_.find_registered(project_of(request), name));
  ZKP_TRY(const auto versions, circuits_of(circuit.id.name()));
  ordered_json json = circuit_json(circuit);
  ZKP_TRY(const auto flaws, checker_.flaws_of(recorded_key_of(circuit)));
  if (!flaws.empty()) json["key_warnings"] = prover::systems::texts_of(flaws);
  json["input_schema"] = input_schema(circuit.inputs);
  json["versions"] = ordered_json::array();
  for (const Circuit& version : versions) json["versions"].push_back(version.id.id_in_project());
  if (!circuit.proven) ZKP_CHECK(add_failed_task(circuit, caller_of(request), store_, json));
  return json_reply(200, json);
}

CircuitHandler::Reply CircuitHandler::verification_key(const Request& request) {
  ZKP_TRY(const auto circuit, find_ready(request));
  return exported_key_of(circuit);
}

CircuitHandler::Reply CircuitHandler::solidity_verifier(const Request& request) {
  ZKP_TRY(const auto circuit, find_ready(request));
  return solidity_of(request, circuit);
}

// Also finds deleted circuits, because finished tasks still link to their keys.
base::Result<Circuit> CircuitHandler::find_by_digest(const Request& request) {
  const std::string& digest = request.parameter("digest");
  auto live = store_.circuits().find_circuit_by_key(project_of(request), digest);
  if (live.ok() || live.error().code != ErrorCode::not_found) return live;
  auto deleted = store_.circuits().deleted_circuit(project_of(request), digest);
  const bool is_found = deleted.ok() && deleted->key_digest == digest;
  return is_found || (!deleted.ok() && deleted.error().code != ErrorCode::not_found) ? deleted
                                                                                     : live;
}

CircuitHandler::Reply CircuitHandler::verification_key_of_digest(const Request& request) {
  ZKP_TRY(const auto circuit, find_by_digest(request));
  return exported_key_of(circuit);
}

CircuitHandler::Reply CircuitHandler::solidity_verifier_of_digest(const Request& request) {
  ZKP_TRY(const auto circuit, find_by_digest(request));
  return solidity_of(request, circuit);
}

CircuitHandler::Reply CircuitHandler::exported_key_of(const Circuit& circuit) const {
  ZKP_CHECK(check_not_revoked(circuit));
  ZKP_CHECK(check_is_judged(circuit));
  // A key without a known flaw needs no mark, and clients fetch it for each proof.
  if (label_of(circuit) != statement::SetupKind::insecure)
    return http::Response{.body = circuit.verification_key_json};
  ZKP_TRY(std::string key, checker_.exported_key(recorded_key_of(circuit)));
  return http::Response{.body = std::move(key)};
}

CircuitHandler::Reply CircuitHandler::solidity_of(const Request& request,
                                                  const Circuit& circuit) const {
  ZKP_CHECK(check_key_use(circuit, prover::systems::KeyUse::verifier,
                          request.query_value("allow_insecure_setup") == "true", checker_));
  ZKP_TRY(std::string contract, checker_.solidity_contract(recorded_key_of(circuit)));
  return http::Response{.content_type = "text/plain; charset=utf-8", .body = std::move(contract)};
}

}  // namespace zkp::cluster::gateway
