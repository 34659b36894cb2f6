#include "cluster/worker/fetching.h"

#include <chrono>

#include "base/log/log.h"
#include "base/pause.h"
#include "cluster/rpc/coordinator_link.h"
#include "io/s3/errors.h"

namespace zkp::cluster::worker {
namespace {

constexpr std::chrono::milliseconds kFetchRetryDelay{200};
constexpr int kMaxStorageFailures = 3;
constexpr std::chrono::seconds kStorageTimeout{15};

}  // namespace

base::Status fetch_with_retries(const Fetch& fetch, const std::string& name, std::uint64_t offset,
                                const Sink& sink, const std::stop_token& stop) {
  using std::chrono::steady_clock;
  int failures = 0;
  auto progressed_at = steady_clock::now();
  const Sink counting = [&](base::ByteView piece) {
    offset += piece.size();
    failures = 0;
    progressed_at = steady_clock::now();
    return sink(piece);
  };
  while (!stop.stop_requested()) {
    base::Status fetched = fetch(name, offset, counting, stop);
    if (stop.stop_requested()) break;
    if (fetched.ok() || fetched.error().code != base::ErrorCode::unavailable) return fetched;
    if (io::s3::is_storage_error(fetched.error())) {
      const bool is_late = steady_clock::now() - progressed_at > kStorageTimeout;
      if (++failures == kMaxStorageFailures || is_late) return fetched;
    }
    base::log_info("Fetching {} from byte {}, after: {}", name, offset, fetched.error().message);
    base::pause(kFetchRetryDelay * (1 << failures), stop);
  }
  return base::Error{base::ErrorCode::cancelled, "the file is no longer needed"};
}

base::Result<base::Bytes> fetch_to_memory(rpc::CoordinatorLink& link, const std::string& name,
                                          const std::stop_token& stop) {
  base::Bytes content;
  const auto collect = [&](base::ByteView piece) {
    content.insert(content.end(), piece.begin(), piece.end());
    return base::Status();
  };
  ZKP_CHECK(fetch_with_retries(std::bind_front(&rpc::CoordinatorLink::fetch, &link), name, 0,
                               collect, stop));
  return content;
}

bool should_decline(const base::Error& error) {
  return error.reason == base::Reason::disk_failed || io::s3::is_storage_error(error);
}

base::Error disk_error(const base::Error& cause) {
  return {base::ErrorCode::internal, "the worker's disk: " + cause.message,
          base::Reason::disk_failed};
}

}  // namespace zkp::cluster::worker
