#pragma once

#include <string>
#include <vector>

#include "network/store/aliases.h"
#include "network/store/audit_log.h"

// How far a project trusts a proving key. A proof that one version accepts is valid for each version
// with the same key, so labels and revocations apply to all of them, deleted and future ones too.
namespace zkp::network::store {

// A version has this key if it has either the same .zkey or the same verification key, because one
// key can stand in different files.
struct ProjectKey {
  ProjectId project;
  std::string digest;
  std::string verification_key_json = {};
};

struct KeyStanding {
  bool is_revoked = false;
  SetupKind worst_label = SetupKind::verified;  // The worst label of any version with this key.
};

struct Revocation {
  ProjectKey key;
  bool is_revoked = true;  // If false, an earlier revocation is undone.
  Author author = {};
  base::Time at{};

  [[nodiscard]] AuditEntry audit_entry() const {
    return {at, author, key.project,
            (is_revoked ? "revoked the key " : "undid the revocation of the key ") + key.digest};
  }
};

struct LabelChange {
  ProjectKey key;
  SetupKind label = SetupKind::development;  // REQUIRES: It is `development` or `insecure`.
  Author author = {};
  base::Time at{};

  [[nodiscard]] AuditEntry audit_entry() const {
    return {at, author, key.project,
            "lowered the label of the key " + key.digest + " to " + name_of(label)};
  }
};

// A revocation cancels this many tasks in each transaction, so that other writes need not wait.
inline constexpr std::size_t kCancelledAtOnce = 200;

}  // namespace zkp::network::store
