#pragma once

#include <filesystem>
#include <mutex>
#include <string>

#include "base/result.h"
#include "statement/shape.h"

namespace zkp::services::worker {

// Remembers the first key of each built-in circuit. Such a circuit keeps its key for ever, and the
// worker uses no other. Otherwise a coordinator could find out private inputs: with a key that it
// made for this purpose, whether there is a proof tells one bit of them. Any thread.
class FirstKeys {
 public:
  explicit FirstKeys(std::filesystem::path folder) : folder_(std::move(folder)) {}

  // conflict if the circuit had another key before. Other errors are those of base/os/file.h.
  base::Status check(const statement::Shape& circuit, const std::string& key_digest);

 private:
  const std::filesystem::path folder_;  // a file for each circuit
  std::mutex mutex_;
};

}  // namespace zkp::services::worker
