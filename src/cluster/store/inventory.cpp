#include "cluster/store/inventory.h"

#include <fmt/format.h>

namespace zkp::cluster::store {

std::uint64_t VersionLimits::more_bytes(const Inventory& inventory) const {
  std::uint64_t sum = 0;
  for (const auto& [digest, size_bytes] : file_bytes) {
    const auto file = inventory.files.find(digest);
    if (file == inventory.files.end() || file->second.uses == 0) sum += size_bytes;
  }
  return sum;
}

base::Status VersionLimits::check(const Inventory& inventory, std::uint64_t more_bytes) const {
  if (inventory.versions >= max_versions) {
    return base::Error{base::ErrorCode::resource_exhausted,
                       fmt::format("the project's circuits may have {} versions in all. Delete "
                                   "those that you no longer need",
                                   max_versions),
                       base::Reason::over_quota};
  }
  if (more_bytes == 0 || inventory.file_bytes + more_bytes <= max_bytes) return {};
  return base::Error{
      base::ErrorCode::resource_exhausted,
      fmt::format("the files of the project's circuits may have {} bytes; they have {}, and "
                  "this circuit needs {} more",
                  max_bytes, inventory.file_bytes, more_bytes),
      base::Reason::over_quota};
}

base::Status BuiltInCharge::check(std::uint64_t charged_bytes) const {
  if (charged_bytes + size_bytes <= max_bytes) return {};
  return base::Error{
      base::ErrorCode::resource_exhausted,
      fmt::format("each size of a built-in circuit has a key, and the keys that are made for the "
                  "project may have {} bytes; they have {}, and this one needs about {} more. "
                  "Sizes that have a key still work. For others, the operator must raise "
                  "--max-project-mib",
                  max_bytes, charged_bytes, size_bytes),
      base::Reason::over_quota};
}

}  // namespace zkp::cluster::store
