#include "base/os/own_folder.h"

#if !defined(_WIN32) && !defined(__wasm__)
#include <unistd.h>

#include <sys/stat.h>
#endif

namespace zkp::base {

bool make_own_folder([[maybe_unused]] const std::filesystem::path& folder) {
#if defined(_WIN32) || defined(__wasm__)
  return false;
#else
  std::error_code ignored;
  std::filesystem::create_directories(folder.parent_path(), ignored);
  ::mkdir(folder.c_str(), S_IRWXU);
  struct stat status = {};
  return ::lstat(folder.c_str(), &status) == 0 && S_ISDIR(status.st_mode) &&
         status.st_uid == ::geteuid() && (status.st_mode & (S_IWGRP | S_IWOTH)) == 0;
#endif
}

bool can_write_to([[maybe_unused]] const std::filesystem::path& own_folder) {
#if defined(_WIN32) || defined(__wasm__)
  return false;
#else
  return ::access(own_folder.c_str(), W_OK) == 0;  // Flawfinder: ignore (this guards nothing)
#endif
}

}  // namespace zkp::base
