#pragma once

#include <filesystem>
#include <mutex>
#include <string>

#include "base/result.h"
#include "statement/shape.h"

namespace zkp::cluster::worker {

// Pins the first key that this worker sees for each built-in circuit. Such a circuit keeps its
// key, so the worker refuses any other until its operator says otherwise. Otherwise a coordinator could learn private inputs:
// with a crafted key, whether a proof succeeds reveals one bit of them. Thread-safe.
class FirstKeys {
 public:
  static constexpr const char* kFolder = "first-keys";  // It is in the worker's folder.
  explicit FirstKeys(const std::filesystem::path& data_dir) : folder_(data_dir / kFolder) {}

  // Fails with conflict if the circuit had another key before, or with an error of base/os/file.h.
  base::Status check(const statement::Shape& circuit, const std::string& key_digest);
  // Lets the worker accept the next key that it sees, even if it runs in another process. Returns
  // whether it had one.
  base::Result<bool> forget(const statement::Shape& circuit);

 private:
  [[nodiscard]] std::filesystem::path file_of(const statement::Shape& circuit) const;

  const std::filesystem::path folder_;  // The folder has one file for each circuit.
  std::mutex mutex_;
};

}  // namespace zkp::cluster::worker
