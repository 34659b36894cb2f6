#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"
#include "base/time.h"
#include "network/task/ids.h"
#include "network/task/parts.h"
#include "statement/expected_signals.h"

// The records of files that clients send in parts. The parts themselves are in the ArtifactStore.
//
// An upload has the id of the task that will use it. So it has at most one task, and a submission needs
// no second write. It is open until that task exists, and ends with it. An open upload ends when it
// expires.
namespace zkp::network::store {

struct Upload {
  task::TaskId id;
  statement::ProjectId project;
  std::string visitor;  // who may use it besides the project's API keys; may be empty
  std::string kind;     // "witness", "zkey", ...
  std::optional<statement::CircuitId> circuit;  // of a witness or a share
  task::Parts parts;
  std::string fingerprint;  // a keyed hash of the file and of who sends it; may be empty
  base::Time expires_at{};
  statement::ExpectedSignals expected = {};  // empty until set_expected()
  friend bool operator==(const Upload&, const Upload&) = default;
};

// Thread-safe. Calls block, and can be repeated. Store::uploads() has one.
class UploadStore {
 public:
  virtual ~UploadStore() = default;

  // Does nothing if the id exists.
  virtual base::Status add(const Upload& upload) = 0;
  virtual base::Result<Upload> find(const task::TaskId& id) = 0;  // not_found
  // The project's uploads without a task, oldest first, and without `expected`.
  virtual base::Result<std::vector<Upload>> open_of(const statement::ProjectId& project) = 0;
  // The size of all its uploads.
  virtual base::Result<std::uint64_t> bytes_of(const statement::ProjectId& project) = 0;
  virtual base::Result<std::set<task::TaskId>> ids() = 0;

  // Raises the size and the time of expiry to those of `upload`. not_found if it has ended.
  virtual base::Status extend(const Upload& upload) = 0;
  // The first call counts. Returns whether the upload exists and has these signals.
  virtual base::Result<bool> set_expected(const task::TaskId& id,
                                          const statement::ExpectedSignals& expected) = 0;

  // Ends an open upload. Returns whether there was one.
  virtual base::Result<bool> remove_open(const task::TaskId& id) = 0;
  // Removes the uploads whose task has ended, and the open ones that expired before `now`.
  virtual base::Result<std::vector<task::TaskId>> remove_ended(base::Time now) = 0;
};

inline base::Error no_upload(const task::TaskId& id) {
  return {.code = base::ErrorCode::not_found,
          .message = "there is no upload " + id.to_string() + "; it may have expired or been used",
          .reason = base::Reason::upload_lost};
}

}  // namespace zkp::network::store
