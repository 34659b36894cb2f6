#pragma once

#include <string>
#include <vector>

#include "cluster/store/aliases.h"
#include "cluster/store/audit_log.h"

// How far a project trusts a proving key. A proof that one version accepts is valid for each version
// with the same key, so labels and revocations apply to all of them, deleted and future ones too.
namespace zkp::cluster::store {

// A version has this key if it has either the same .zkey or the same verification key, because one
// key can stand in different files.
struct ProjectKey {
  ProjectId project;
  std::string digest;
  std::string verification_key_json = {};
};

struct KeyStanding {
  bool is_revoked = false;
  // The worst label that a flaw has caused. A file that merely lists no ceremony does not count,
  // because another file with the same key may list one.
  SetupKind worst_label = SetupKind::verified;
  std::string flaw = {};
};

struct Revocation {
  ProjectKey key;
  bool is_revoked = true;  // If false, an earlier revocation is undone.
  Author author = {};
  base::Time at{};
  std::string version = {};  // The version that the author has named.

  [[nodiscard]] AuditEntry audit_entry() const {
    return {at, author, key.project,
            (is_revoked ? "revoked the key " : "undid the revocation of the key ") + key.digest +
                " of " + version};
  }
};

struct LabelChange {
  ProjectKey key;
  SetupKind label = SetupKind::development;  // REQUIRES: It is `development` or `insecure`.
  std::string flaw;  // It is empty if the file only fails to show that the key is safe.
  Author author = {};
  base::Time at{};

  [[nodiscard]] AuditEntry audit_entry() const {
    return {at, author, key.project,
            "lowered the label of the key " + key.digest + " to " +
                name_of(flaw.empty() ? label : SetupKind::insecure)};
  }
};

struct LabelRestoration {
  ProjectKey key;
  SetupKind label = SetupKind::contributed;
  Author author = {};
  base::Time at{};

  [[nodiscard]] AuditEntry audit_entry() const {
    return {at, author, key.project,
            "restored the label of the key " + key.digest + " to " + name_of(label)};
  }
};

// A revocation cancels this many tasks in each transaction, so that other writes need not wait.
inline constexpr std::size_t kCancelledAtOnce = 200;

}  // namespace zkp::cluster::store
