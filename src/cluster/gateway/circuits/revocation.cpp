#include "cluster/gateway/circuits/revocation.h"

#include <fmt/format.h>

#include "base/log/log.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"

namespace zkp::cluster::gateway {
namespace {

// A name alone is refused, because its sender may mean the current version or all of them.
base::Result<store::Circuit> version_to_revoke(const io::http::Request& request,
                                               const CircuitDirectory& directory) {
  const std::string& name = request.parameter("type");
  if (!request.query.empty() || !(request.body.empty() || request.body == "{}")) {
    return base::Error{base::ErrorCode::invalid_argument, "want no query and no body"};
  }
  if (directory.find_family(name) != nullptr) {
    return base::Error{base::ErrorCode::conflict,
                       "a built-in circuit cannot be revoked, because all projects share it"};
  }
  ZKP_TRY(auto circuit, directory.find_for_proofs(project_of(request), name));
  if (name == circuit.id.name().name) {
    return base::Error{base::ErrorCode::conflict,
                       fmt::format("want a version, such as {}", circuit.id.id_in_project())};
  }
  return circuit;
}

}  // namespace

base::Result<io::http::Response> change_revocation(const io::http::Request& request,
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
