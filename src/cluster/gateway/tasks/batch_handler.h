#pragma once

#include <chrono>
#include <string_view>

#include "cluster/gateway/lookup/circuit_directory.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/fingerprints.h"
#include "cluster/gateway/tasks/batch_reply.h"
#include "cluster/gateway/tasks/submission.h"
#include "cluster/proofs/checker.h"
#include "cluster/store/store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Decides whether the gateway processes another new task of a batch. It checks the quota of pending
// tasks, the caller's rate limits, and the processor time of the batch. Only the thread that has
// created this object may use it.
class BatchLimiter {
 public:
  // REQUIRES: the caller outlives this object.
  BatchLimiter(const Caller& caller, const store::Pending& pending,
               const store::PendingLimits& limits, std::chrono::milliseconds max_time);

  // Admits one more task, or fails with resource_exhausted, as all further calls then do. Each task
  // after the first counts as a request for the rate limits.
  base::Status take();
  // Undoes the last take(), because its task is refused for another reason.
  void give_back();
  // Undoes the last take(), and refuses all further tasks. Returns the error that they get.
  base::Error end(const std::string& cause);

 private:
  base::Status check();
  bool take_request();

  const Caller& caller_;
  const store::Pending pending_;
  const store::PendingLimits limits_;
  const std::chrono::nanoseconds end_;  // The deadline, in this thread's processor time.
  std::uint64_t taken_ = 0;
  bool is_first_ = true;
  base::Status status_;
};

// Serves POST /api/v1/proofs, which submits many tasks, each with its own result. Thread-safe.
class BatchHandler {
 public:
  static constexpr std::size_t kMaxTasks = BatchWait::kMaxTasks;

  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    store::Store& store;
    const proofs::Checker& checker;
    const CircuitDirectory& directory;
    const Retention& retention;
    const Fingerprints& fingerprints;
    Submissions& submissions;
  };
  // After `max_time` of processor time, the remaining tasks of a batch are refused.
  BatchHandler(const Dependencies& deps, std::chrono::milliseconds max_time)
      : deps_(deps), max_time_(max_time) {}

  // `text` is the request's body. The memory for its tasks is reserved from `memory`. Blocks.
  base::Result<BatchReply> accept(const io::http::Request& request, std::string_view text,
                                  io::http::BodySource& memory) const;

 private:
  const Dependencies deps_;
  const std::chrono::milliseconds max_time_;
};

}  // namespace zkp::cluster::gateway
