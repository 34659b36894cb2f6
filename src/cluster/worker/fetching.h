#pragma once

#include <cstdint>
#include <functional>
#include <stop_token>
#include <string>

#include "base/bytes.h"
#include "base/result.h"

namespace zkp::cluster::rpc {
class CoordinatorLink;
}

// The worker's policy for retrying downloads, and for deciding who is to blame if they fail.
namespace zkp::cluster::worker {

// A Fetch passes a file's bytes from `offset` on to `sink`. After `unavailable`, it can be resumed.
using Sink = std::function<base::Status(base::ByteView piece)>;
using Fetch = std::function<base::Status(const std::string& name, std::uint64_t offset,
                                         const Sink& sink, std::stop_token stop)>;

// Fetches a file, and resumes interrupted transfers. Waits for a leader and its database until
// `stop` is requested. Gives up on object storage after three failures or 15 s without a new byte.
base::Status fetch_with_retries(const Fetch& fetch, const std::string& name, std::uint64_t offset,
                                const Sink& sink, const std::stop_token& stop);
// Works like fetch_with_retries(), and returns the content in memory.
base::Result<base::Bytes> fetch_to_memory(rpc::CoordinatorLink& link, const std::string& name,
                                          const std::stop_token& stop);

// Returns whether the error comes from object storage or from this worker's disk. The attempt is
// then "declined", and counts against neither the task nor the worker.
bool should_decline(const base::Error& error);
// Wraps an error of this worker's disk. The code is `internal`, because `unavailable` would be
// retried, and `resource_exhausted` would mean that memory is short.
base::Error disk_error(const base::Error& cause);

}  // namespace zkp::cluster::worker
