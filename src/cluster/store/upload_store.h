#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"
#include "base/time.h"
#include "cluster/store/inventory.h"
#include "cluster/task/ids.h"
#include "cluster/task/parts.h"
#include "statement/statement.h"

// The records of files that clients send in parts. The parts themselves are in the ArtifactStore.
//
// An upload has the id of the task that will use it, so it has at most one task. It is "open" until
// that task exists, and it ends when that task ends. An open upload ends when it expires or is
// removed, and then cannot get a task.
namespace zkp::cluster::store {

struct Upload {
  task::TaskId id;
  statement::ProjectId project;
  // The website visitor who may use the upload besides the project's API keys, or empty.
  std::string visitor;
  std::string kind;  // Examples are "witness" and "zkey".
  // The circuit, if the file is a witness or a secret share of one.
  std::optional<statement::CircuitId> circuit;
  task::Parts parts;
  // A keyed hash of the file and its sender, or empty.
  std::string fingerprint;
  base::Time expires_at{};
  statement::ExpectedSignals expected = {};  // The value is empty until set_expected().
  friend bool operator==(const Upload&, const Upload&) = default;
};

// The Upload::kind of an upload whose file has become part of a registered circuit. The record
// stays so that the registration can be repeated. It names that circuit, has no parts and no
// fingerprint, and is not open.
inline constexpr const char* kUsedUpload = "used";

struct UploadCounts {
  // The numbers of open uploads of the project, and of the new upload's visitor.
  std::uint64_t open = 0, open_by_visitor = 0;
  // The total size of the project's open uploads, and of the uploads and large inputs of its
  // unfinished tasks.
  std::uint64_t held_bytes = 0;
};
struct UploadLimits {
  std::uint64_t max_open = kNoLimit, max_per_visitor = kNoLimit, max_bytes = kNoLimit;

  // Fails with resource_exhausted if the project has no room for this additional upload.
  [[nodiscard]] base::Status check(const Upload& upload, const UploadCounts& counts) const;
};
// Fails with resource_exhausted if a project that holds `held_bytes` has no room for `more_bytes`.
base::Status check_input_bytes(std::uint64_t held_bytes, std::uint64_t more_bytes,
                               std::uint64_t max_bytes);

// All calls are idempotent. store.h has the other rules that hold for them.
class UploadStore {
 public:
  virtual ~UploadStore() = default;

  // Adds an upload and returns its id. If the project has an upload with the same id, or an open
  // one with the same fingerprint, this extends the expiry of that upload and returns its id
  // instead. Fails if UploadLimits::check() does, and with `conflict` if the circuit was deleted.
  virtual base::Result<task::TaskId> add(const Upload& upload, const UploadLimits& limits = {}) = 0;
  virtual base::Result<Upload> find(const task::TaskId& id) = 0;  // An unknown id gives not_found.
  // Returns the project's open uploads, oldest first, and without `expected`.
  virtual base::Result<std::vector<Upload>> list_open(const statement::ProjectId& project) = 0;
  // Returns the ids of all uploads, except those of the kind kUsedUpload.
  virtual base::Result<std::set<task::TaskId>> ids() = 0;

  // Raises the size and the expiry to the values in `upload`. Fails with not_found if the upload
  // has ended. If the size grows, it also fails if check_input_bytes() does.
  virtual base::Status extend(const Upload& upload, std::uint64_t max_bytes = kNoLimit) = 0;
  // Stores the public signals that the proof must have, unless some are stored already. Returns
  // false if other signals are stored, or if the upload does not exist.
  virtual base::Result<bool> set_expected(const task::TaskId& id,
                                          const statement::ExpectedSignals& expected) = 0;

  // Records that `circuit` was registered from this upload (kUsedUpload), if it still exists.
  virtual base::Status mark_used(const task::TaskId& id, const statement::CircuitId& circuit) = 0;
  // Ends an open upload. Returns whether there was one.
  virtual base::Result<bool> remove_open(const task::TaskId& id) = 0;
  // Removes the uploads whose task has ended, and the open ones that expired before `now`.
  virtual base::Result<std::vector<task::TaskId>> remove_ended(base::Time now) = 0;
};

base::Error no_upload(const task::TaskId& id);

}  // namespace zkp::cluster::store
