#pragma once

#include <filesystem>
#include <map>

#include "base/result.h"
#include "services/worker/messages.h"

namespace zkp::services::worker {

// The results that the leader has not acknowledged, one file each, so that finished work survives
// the worker's process. One thread at a time.
class Outbox {
 public:
  // Makes the folder.
  static base::Result<Outbox> open(const std::filesystem::path& folder);

  // What earlier processes left. A file that cannot be read stays, with a warning.
  [[nodiscard]] std::map<AttemptRef, AttemptResult> read() const;

  // The result is on disk when it returns without an error.
  [[nodiscard]] base::Status write(const AttemptRef& ref, const AttemptResult& result) const;
  void remove(const AttemptRef& ref) const;

 private:
  explicit Outbox(std::filesystem::path folder) : folder_(std::move(folder)) {}
  [[nodiscard]] std::filesystem::path file_of(const AttemptRef& ref) const;

  std::filesystem::path folder_;
};

}  // namespace zkp::services::worker
