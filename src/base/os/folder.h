#pragma once

#include <filesystem>
#include <string_view>

#include "base/os/descriptor.h"
#include "base/result.h"

namespace zkp::base {

// Makes a folder if it does not exist, and its parents. Only the owner can open a new folder.
Status make_folder(const std::filesystem::path& folder);

// How the temporary names of NewFile end.
inline constexpr std::string_view kUnfinishedSuffix = ".unfinished";

// Removes the files that killed processes did not finish. REQUIRES: nobody writes into the folder.
Status remove_unfinished_files(const std::filesystem::path& folder);

// Reserves a folder for one process, with a lock on the file "lock" in it. The system releases the
// lock when the process ends, also if it is killed.
class FolderLock {
 public:
  // Makes the folder if it does not exist. unavailable if it is locked already.
  static Result<FolderLock> take(const std::filesystem::path& folder);

 private:
  explicit FolderLock(Descriptor file) : file_(std::move(file)) {}

  Descriptor file_;
};

}  // namespace zkp::base
