#include "base/os/file_stamp.h"

#include <fmt/format.h>
#include <sys/stat.h>

namespace zkp::base {

std::string stamp_of(const std::vector<std::filesystem::path>& files) {
  std::string stamp;
  for (const std::filesystem::path& file : files) {
    struct stat status{};
    if (::stat(file.c_str(), &status) != 0) status = {};
    stamp += fmt::format("{}.{}.{}.{}.{} ", status.st_dev, status.st_ino, status.st_size,
                         status.st_mtim.tv_sec, status.st_mtim.tv_nsec);
  }
  return stamp;
}

}  // namespace zkp::base
