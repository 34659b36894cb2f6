#include "cluster/gateway/circuits/file_sizes.h"

namespace zkp::cluster::gateway {

base::Result<std::uint64_t> FileSizes::sum_of(const std::set<std::string>& digests) {
  std::uint64_t sum = 0;
  for (const std::string& digest : digests) {
    const auto bytes = size_of(digest);
    if (!bytes.ok() && bytes.error().code != base::ErrorCode::not_found) return bytes.error();
    sum += bytes.ok() ? *bytes : 0;
  }
  return sum;
}

base::Result<std::uint64_t> FileSizes::size_of(const std::string& digest) {
  constexpr std::size_t kMaxKnown = 100'000;
  {
    const std::lock_guard lock(mutex_);
    if (const auto known = known_.find(digest); known != known_.end()) return known->second;
  }
  ZKP_TRY(const std::uint64_t bytes, artifacts_.size_bytes(digest));
  const std::lock_guard lock(mutex_);
  if (known_.size() >= kMaxKnown) known_.clear();
  known_.emplace(digest, bytes);
  return bytes;
}

}  // namespace zkp::cluster::gateway
