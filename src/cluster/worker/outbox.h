#pragma once

#include <filesystem>
#include <map>

#include "base/result.h"
#include "cluster/worker/messages.h"

namespace zkp::cluster::worker {

// Stores the results that the leader has not acknowledged, one per file, so that finished work
// survives a restart of the worker. This class is not thread-safe.
class Outbox {
 public:
  // Creates the folder if it is missing.
  static base::Result<Outbox> open(const std::filesystem::path& folder);

  // Returns the results that earlier processes left. An unreadable file is kept, with a warning.
  [[nodiscard]] std::map<AttemptRef, AttemptResult> read() const;

  // After this call has succeeded, the result is durable.
  [[nodiscard]] base::Status write(const AttemptRef& ref, const AttemptResult& result) const;
  void remove(const AttemptRef& ref) const;
  // Takes as long as a write, but leaves nothing behind.
  void probe() const;

 private:
  explicit Outbox(std::filesystem::path folder) : folder_(std::move(folder)) {}
  [[nodiscard]] std::filesystem::path file_of(const AttemptRef& ref) const;

  std::filesystem::path folder_;
};

}  // namespace zkp::cluster::worker
