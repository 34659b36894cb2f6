#include "cluster/gateway/circuits/deletion_handler.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/log/log.h"
#include "cluster/gateway/requests/replies.h"

namespace zkp::cluster::gateway {

base::Result<http::Response> DeletionHandler::remove(const http::Request& request) const {
  // A client that sends ?version=2 or ?dry_run=true must not lose all versions by mistake.
  if (!request.query.empty()) {
    return Error{ErrorCode::invalid_argument,
                 "want no query; for one version, write NAME@VERSION in the path"};
  }
  const Caller& caller = caller_of(request);
  const std::string& name = request.parameter("type");
  const auto wanted = statement::CircuitReference::parse(caller.project, name);
  if (!wanted.ok()) return no_such_circuit(caller.project, name);

  ZKP_TRY(Circuits versions, find(*wanted));
  while (!versions.empty()) {
    auto reply = remove(caller, versions);
    if (reply.ok() || reply.error().code == ErrorCode::unavailable) return reply;
    // Other requests may have registered or deleted versions meanwhile.
    ZKP_TRY(Circuits now, find(*wanted));
    using store::Circuit;
    if (std::ranges::equal(now, versions, {}, &Circuit::id, &Circuit::id)) return reply;
    versions = std::move(now);
  }
  return no_such_circuit(caller.project, name);
}

base::Result<DeletionHandler::Circuits> DeletionHandler::find(
    const statement::CircuitReference& wanted) const {
  if (!wanted.version) return deps_.store.circuits().circuits_of(wanted.name, store::kNoLimit);
  auto one = deps_.store.circuits().find_circuit(
      statement::RegisteredCircuit{wanted.name, *wanted.version});
  if (one.ok()) return Circuits{*std::move(one)};
  if (one.error().code == ErrorCode::not_found) return Circuits();
  return one.error();
}

base::Result<http::Response> DeletionHandler::remove(const Caller& caller,
                                                     const Circuits& versions) const {
  const base::Time now = deps_.clock.now();
  store::Deletion deletion{versions.front().id.name(), {}, caller.author(), now};
  nlohmann::ordered_json reply;
  std::multiset<std::string> uses;  // A digest occurs once per version that uses the file.
  for (const store::Circuit& circuit : versions) {
    const std::set<std::string> files = files_of(circuit);
    uses.insert(files.begin(), files.end());
    ZKP_TRY(deletion.versions[circuit.id.registered()->version], deps_.sizes.sum_of(files));
    reply["deleted"].push_back(circuit.id.id_in_project());
  }
  const std::set<std::string> files(uses.begin(), uses.end());
  ZKP_TRY(const auto inventory, deps_.store.circuits().inventory(caller.project, files));
  std::set<std::string> freed;
  for (const auto& [digest, file] : inventory.files) {
    if (file.uses <= uses.count(digest)) freed.insert(digest);
  }
  ZKP_TRY(reply["freed_bytes"], deps_.sizes.sum_of(freed));

  ZKP_CHECK(deps_.store.circuits().delete_circuits(deletion));
  base::log_info("Project {}: {}", caller.project.value, deletion.audit_entry().change);
  const base::Status removed =
      remove_if_unused(deps_.store, deps_.artifacts, deps_.pins, caller.project, files);
  if (!removed.ok()) {
    base::log_warning("The leader will remove the files of {} later: {}", deletion.name.name,
                      removed.error().message);
  }
  return json_reply(200, reply);
}

Error DeletionHandler::no_such_circuit(const statement::ProjectId& project,
                                       const std::string& name) const {
  if (const proofs::FamilyInfo* family = deps_.directory.find_family(name)) {
    return {ErrorCode::conflict,
            fmt::format("{} is a built-in circuit, which all projects share: it cannot be deleted, "
                        "because other projects may use it",
                        family->entry.name)};
  }
  const auto found = deps_.directory.find_registered(project, name);  // The error suggests a name.
  if (!found.ok()) return found.error();
  return {ErrorCode::not_found,
          fmt::format("want a name or a version, such as {}", found->id.id_in_project())};
}

}  // namespace zkp::cluster::gateway
