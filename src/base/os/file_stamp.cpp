#include "base/os/file_stamp.h"

#include <fmt/format.h>

#include "base/os/file_calls.h"

namespace zkp::base {

std::string stamp_of(const std::vector<std::filesystem::path>& files) {
  std::string stamp;
  for (const std::filesystem::path& file : files) {
    const FileStatus status = status_of(file).value_or(FileStatus{});
    stamp += fmt::format("{}.{}.{}.{} ", status.device, status.inode, status.size_bytes,
                         status.modified.count());
  }
  return stamp;
}

}  // namespace zkp::base
