#include "cluster/store/upload_store.h"

#include <fmt/format.h>

namespace zkp::cluster::store {

base::Status UploadLimits::check(const Upload& upload, const UploadCounts& counts) const {
  if (counts.open >= max_open) {
    return base::Error{base::ErrorCode::resource_exhausted,
                       fmt::format("the project has {} open uploads. Finish or delete one, or wait "
                                   "until it expires. GET /api/v1/uploads lists them",
                                   counts.open)};
  }
  if (counts.open_by_visitor >= max_per_visitor) {
    return base::Error{base::ErrorCode::resource_exhausted,
                       fmt::format("a visitor may have {} open uploads. Finish or delete one, or "
                                   "wait until it expires",
                                   max_per_visitor)};
  }
  return check_input_bytes(counts.held_bytes, upload.parts.size_bytes, max_bytes);
}

base::Status check_input_bytes(std::uint64_t held_bytes, std::uint64_t more_bytes,
                               std::uint64_t max_bytes) {
  if (held_bytes + more_bytes <= max_bytes) return {};
  return base::Error{
      base::ErrorCode::resource_exhausted,
      fmt::format(
          "the uploads and large inputs of the project may have {} bytes until their "
          "tasks end, and there is no room for {} more. GET /api/v1/uploads lists those that "
          "can be deleted. The operator can raise --max-project-mib",
          max_bytes, more_bytes)};
}

base::Error no_upload(const task::TaskId& id) {
  return {base::ErrorCode::not_found,
          "there is no upload " + id.to_string() + "; it may have expired or been used",
          base::Reason::upload_lost};
}

}  // namespace zkp::cluster::store
