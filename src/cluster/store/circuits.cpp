#include "cluster/store/circuits.h"

#include <algorithm>

#include <fmt/format.h>

namespace zkp::cluster::store {

std::set<std::string> files_of(const Circuit& circuit) {
  std::set<std::string> digests{circuit.circuit_digest, circuit.key_digest, circuit.program_digest,
                                circuit.references_digest};
  digests.erase("");
  return digests;
}

SetupKind label_of(const Circuit& circuit) {
  return circuit.flaw.empty() ? circuit.setup_kind : SetupKind::insecure;
}

bool blames_circuit(const task::Task& task) {
  if (task.failure && task.failure->code == task::FailureCode::wrong_constraints) return true;
  // With fewer attempts, a single broken worker could be the cause.
  constexpr int kMinAttempts = 3;
  return task.failure && task.failure->code == task::FailureCode::attempts_exhausted &&
         task.max_attempts >= kMinAttempts &&
         task.statement.inputs == statement::InputKind::signals && !task.is_from_visitor &&
         task.losses == 0;
}

bool may_replace(const Circuit& current, const Circuit& next) {
  if (next.setup_kind == SetupKind::insecure) return false;
  return label_of(next) >= std::min(label_of(current), SetupKind::contributed);
}

AuditEntry ReferencesChange::audit_entry() const {
  const std::string id = circuit.id_in_project();
  return {at, author, circuit.name.project,
          digest.empty() ? fmt::format("removed the references of {}", id)
                         : fmt::format("set the references of {} to {}", id, digest)};
}

base::Status Deletion::check(const Facts& facts) const {
  const std::string what =
      versions.size() > 1 ? name.name : fmt::format("{}@{}", name.name, versions.begin()->first);
  if (!facts.all_exist) {
    return base::Error{base::ErrorCode::not_found, fmt::format("there is no circuit '{}'", what)};
  }
  if (facts.leaves_no_current) {
    return base::Error{base::ErrorCode::conflict,
                       fmt::format("the current version of {0} cannot be deleted while others "
                                   "remain: make one of them current first, or delete all of {0}",
                                   name.name)};
  }
  if (facts.unfinished_tasks == 0) return {};
  const bool is_one = facts.unfinished_tasks == 1;
  return base::Error{base::ErrorCode::conflict,
                     fmt::format("{} unfinished {} {}: wait for {}, or cancel {}",
                                 facts.unfinished_tasks, is_one ? "task needs" : "tasks need", what,
                                 is_one ? "it" : "them", is_one ? "it" : "them")};
}

AuditEntry Deletion::audit_entry() const {
  std::string list;
  for (const auto& [version, file_bytes] : versions) {
    list += fmt::format("{}{}@{}", list.empty() ? "" : ", ", name.name, version);
  }
  return {at, author, name.project, "deleted " + list};
}

base::Error KeyDiscard::not_found() const {
  return {base::ErrorCode::not_found,
          fmt::format("the network has no key for a built-in circuit {}", circuit.to_string())};
}

AuditEntry KeyDiscard::audit_entry() const {
  return {at, author, statement::kDefaultProject, "discarded the key of " + circuit.to_string()};
}

base::Error no_circuit(const std::string& id_or_name) {
  return {base::ErrorCode::not_found, "there is no circuit " + id_or_name};
}

base::Error no_circuit_with_key(const std::string& key_digest) {
  return {base::ErrorCode::not_found, "there is no key " + key_digest};
}

base::Error no_deleted_circuit(const std::string& id_or_digest) {
  return {base::ErrorCode::not_found, fmt::format("no deleted circuit is {}", id_or_digest)};
}

base::Error circuit_was_deleted(const CircuitId& id) {
  return {base::ErrorCode::conflict,
          fmt::format("circuit {} was deleted or revoked", id.id_in_project())};
}

}  // namespace zkp::cluster::store
