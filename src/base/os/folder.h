#pragma once

#include <filesystem>

#include "base/os/descriptor.h"
#include "base/result.h"

namespace zkp::base {

// Creates a folder and its parents if they do not exist. Only the owner can open a new folder.
Status make_folder(const std::filesystem::path& folder);

// Reserves a folder for one process, by locking the file "lock" in it. The operating system
// releases the lock when the process ends, even if it is killed.
class FolderLock {
 public:
  // Creates the folder if it does not exist. Fails with unavailable if it is already locked.
  static Result<FolderLock> take(const std::filesystem::path& folder);
  // Returns whether some process has the lock. A call of take() at the same moment may fail.
  static bool is_taken(const std::filesystem::path& folder);

 private:
  explicit FolderLock(Descriptor file) : file_(std::move(file)) {}

  Descriptor file_;
};

}  // namespace zkp::base
