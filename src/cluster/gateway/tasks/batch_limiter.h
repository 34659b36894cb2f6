#pragma once

#include <chrono>

#include "cluster/gateway/requests/caller.h"
#include "cluster/store/store.h"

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

}  // namespace zkp::cluster::gateway
