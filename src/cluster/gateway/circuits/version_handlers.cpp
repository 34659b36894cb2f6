#include "cluster/gateway/circuits/version_handlers.h"

#include <limits>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/json/json_text.h"
#include "base/log/log.h"
#include "cluster/gateway/circuits/circuit_json.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"

namespace zkp::cluster::gateway {
namespace {

using store::Circuit;

struct Change {
  std::int64_t version = 0;
  bool force = false;
};

base::Result<Change> read_change(std::string_view text) {
  ZKP_TRY(const nlohmann::json body, base::parse_json(text));
  BodyReader reader;
  Change change;
  if (reader.is_object(body, "", {"version", "force"})) {
    if (!body.contains("version")) reader.refuse("/version", "is missing");
    constexpr std::int64_t kMax = std::numeric_limits<std::int64_t>::max();
    change.version = reader.number(body, "", "version", 1, kMax).value_or(0);
    change.force = reader.flag(body, "force");
  }
  ZKP_CHECK(std::move(reader).status());
  return change;
}

base::Status check_can_be_current(const Circuit& circuit) {
  const std::string id = circuit.id.id_in_project();
  if (circuit.setup_kind == statement::SetupKind::insecure) {
    return Error{
        ErrorCode::conflict,
        fmt::format("{} cannot become the current version: anybody can forge proofs with its key",
                    id)};
  }
  ZKP_CHECK(check_takes_tasks(circuit));
  if (circuit.proven) return {};
  return Error{ErrorCode::conflict,
               fmt::format("{0} is on trial: no proof with its key has been verified yet. Submit a "
                           "task for {0} first",
                           id)};
}

std::size_t public_count(const Circuit& circuit) {
  const auto key = nlohmann::json::parse(circuit.verification_key_json, nullptr, false);
  return key.is_object() ? key.value("nPublic", std::size_t{0}) : 0;
}

bool have_names(const Circuit& previous, const Circuit& next) {
  return !previous.public_names.empty() && !next.public_names.empty();
}

std::string moved_signals(const Circuit& previous, const Circuit& next) {
  if (have_names(previous, next))
    return statement::describe_moves(previous.public_names, next.public_names);
  return statement::describe_moves(previous.inputs, public_count(previous), next.inputs,
                                   public_count(next));
}

// The error has all reasons, because `force` overrides them all.
base::Status check_is_harmless(const Circuit& previous, const Circuit& next,
                               const std::string& moves) {
  const std::string old_id = previous.id.id_in_project(), new_id = next.id.id_in_project();
  std::vector<std::string> reasons;
  if (!may_replace(previous, next)) {
    reasons.push_back(fmt::format(
        "{} has {} can forge proofs, and {} has a better key", new_id,
        next.flaw.empty() ? "a development key, whose maker" : "a key with which anybody", old_id));
  }
  if (!moves.empty()) {
    reasons.push_back(fmt::format(
        "{} has other public signals than {}, so programs that read them by their places would "
        "get wrong values: {}",
        new_id, old_id, moves));
  }
  if (reasons.empty()) return {};
  return Error{ErrorCode::conflict,
               fmt::format("{}; set `force` (--force) to change the version anyway",
                           fmt::join(reasons, ". "))};
}

std::string notice_of_signals(const Circuit& previous, const Circuit& current,
                              const std::string& moves) {
  if (!moves.empty()) return fmt::format(" The public signals change: {}.", moves);
  const std::size_t before = public_count(previous), after = public_count(current);
  if (before != after)
    return fmt::format(" The number of public signals changes from {} to {}.", before, after);
  if (have_names(previous, current) || previous.program_digest == current.program_digest) return "";
  return " The order of the outputs was not compared, because that needs the .sym of both "
         "versions.";
}

// Describes what changes for clients that verify proofs.
std::string notice(const Circuit& previous, const Circuit& current) {
  const std::string old_id = previous.id.id_in_project();
  if (previous.verification_key_json == current.verification_key_json) {
    return fmt::format("The verification key is the same as that of {}: verifiers stay valid.",
                       old_id);
  }
  return fmt::format(
      "The verification key changes. Everybody who verifies proofs of {0} needs the new key or the "
      "new Solidity verifier. Proofs of {1} still need the key of {1}. This includes proofs for "
      "tasks that were submitted before this change.",
      current.id.name().name, old_id);
}

std::string notice_of_timing(const Circuit& previous, const Circuit& current) {
  if (previous.timing == current.timing) return "";
  return fmt::format(R"( The timing of proofs changes from "{}" to "{}".)",
                     name_of(previous.timing), name_of(current.timing));
}

// A name alone is refused, because its sender may mean the current version or all of them.
base::Result<store::Circuit> version_to_revoke(const http::Request& request,
                                               const CircuitDirectory& directory) {
  const std::string& name = request.parameter("type");
  if (!request.query.empty() || !(request.body.empty() || request.body == "{}")) {
    return Error{ErrorCode::invalid_argument, "want no query and no body"};
  }
  if (directory.find_family(name) != nullptr) {
    return Error{ErrorCode::conflict,
                 "a built-in circuit cannot be revoked, because all projects share it"};
  }
  ZKP_TRY(auto circuit, directory.find_for_proofs(project_of(request), name));
  if (name == circuit.id.name().name) {
    return Error{ErrorCode::conflict,
                 fmt::format("want a version, such as {}", circuit.id.id_in_project())};
  }
  return circuit;
}

}  // namespace

base::Result<http::Response> change_current_version(const http::Request& request,
                                                    const CircuitDirectory& directory,
                                                    store::Store& store, base::Time now) {
  if (!has_json_body(request)) return unsupported_media_type(request);
  ZKP_TRY(const Change change, read_change(request.body));
  const std::string& name = request.parameter("type");
  const statement::ProjectId& project = project_of(request);
  ZKP_TRY(const Circuit previous, directory.find_registered(project, name));
  const statement::RegisteredCircuit from = *previous.id.registered();
  const auto to = static_cast<std::uint64_t>(change.version);
  ZKP_TRY(Circuit next, directory.find_registered(
                            project, statement::RegisteredCircuit{from.name, to}.id_in_project()));
  ZKP_CHECK(check_can_be_current(next));
  const std::string moves = moved_signals(previous, next);
  if (!change.force) ZKP_CHECK(check_is_harmless(previous, next, moves));
  ZKP_TRY(const auto outcome,
          store.circuits().set_current(
              from.name,
              {.from = from.version, .to = to, .author = caller_of(request).author(), .at = now}));
  if (outcome == store::Outcome::superseded) {
    return Error{ErrorCode::conflict,
                 fmt::format("another request has just changed the versions of {}; check them "
                             "before you try again",
                             name)};
  }
  base::log_info("Changed the current version of {} to {} (before: {})", name, next.id.to_string(),
                 previous.id.to_string());
  next.current = true;
  nlohmann::ordered_json json = circuit_json(next);
  json["previous"] = previous.id.id_in_project();
  json["notice"] = notice(previous, next) + notice_of_signals(previous, next, moves) +
                   notice_of_timing(previous, next);
  return json_reply(200, json);
}

base::Result<http::Response> change_revocation(const http::Request& request,
                                               const CircuitDirectory& directory,
                                               store::Store& store, base::Time now) {
  ZKP_TRY(const auto named, version_to_revoke(request, directory));
  const store::ProjectKey key{project_of(request), named.key_digest, named.verification_key_json};
  const store::Revocation revocation{key, request.method == "PUT", caller_of(request).author(), now,
                                     named.id.id_in_project()};
  ZKP_TRY(const auto versions, store.circuits().set_revoked(revocation));
  base::log_info("Project {}: {}", key.project.value, revocation.audit_entry().change);
  nlohmann::ordered_json reply{
      {"revoked", revocation.is_revoked}, {"key_digest", key.digest}, {"cancelled_tasks", 0}};
  for (const auto& version : versions) reply["circuits"].push_back(version.id_in_project());
  if (revocation.is_revoked) {
    ZKP_TRY(reply["cancelled_tasks"], store.circuits().cancel_tasks_with(key, now));
  }
  return json_reply(200, reply);
}

}  // namespace zkp::cluster::gateway
