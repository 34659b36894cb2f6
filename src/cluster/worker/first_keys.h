#pragma once

#include <filesystem>
#include <mutex>
#include <string>

#include "base/result.h"
#include "statement/shape.h"

namespace zkp::cluster::worker {

// Pins the first key that this worker sees for each built-in circuit. Such a circuit never changes
// its key, so the worker refuses any other. Otherwise a coordinator could learn private inputs:
// with a crafted key, whether a proof succeeds reveals one bit of them. Thread-safe.
class FirstKeys {
 public:
  explicit FirstKeys(std::filesystem::path folder) : folder_(std::move(folder)) {}

  // Fails with conflict if the circuit had another key before, or with an error of base/os/file.h.
  base::Status check(const statement::Shape& circuit, const std::string& key_digest);

 private:
  const std::filesystem::path folder_;  // The folder has one file for each circuit.
  std::mutex mutex_;
};

}  // namespace zkp::cluster::worker
