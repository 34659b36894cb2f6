#include "cluster/gateway/tasks/batch_limiter.h"

#include <utility>

#include "base/os/cpu_time.h"

namespace zkp::cluster::gateway {

BatchLimiter::BatchLimiter(const Caller& caller, const store::Pending& pending,
                           const store::PendingLimits& limits, std::chrono::milliseconds max_time)
    : caller_(caller),
      pending_(pending),
      limits_(limits),
      end_(base::thread_cpu_time() + max_time) {}

base::Status BatchLimiter::take() {
  if (status_.ok()) status_ = check();
  if (status_.ok()) ++taken_;
  return status_;
}

void BatchLimiter::give_back() {
  if (--taken_ == 0) return;  // The request itself counted for the first task.
  for (const auto& rate : caller_.rates) rate->give_back();
}

base::Error BatchLimiter::end(const std::string& cause) {
  give_back();
  status_ =
      base::Error{base::ErrorCode::resource_exhausted, cause + "; send the remaining tasks again"};
  return status_.error();
}

// The first task is exempt from the time limit.
base::Status BatchLimiter::check() {
  ZKP_CHECK(check_room({pending_.total + taken_, pending_.in_project + taken_}, limits_));
  if (std::exchange(is_first_, false)) return {};
  if (base::thread_cpu_time() > end_) {
    return base::Error{base::ErrorCode::resource_exhausted,
                       "the batch has used up its processor time; send the remaining tasks again"};
  }
  // The rate limits have already counted the request itself, which covers the first task.
  if (taken_ == 0 || take_request()) return {};
  return base::Error{
      base::ErrorCode::resource_exhausted,
      "the rate limit allows no more tasks now: each new task counts as one request"};
}

// Counts a request for all of the caller's limits, or for none.
bool BatchLimiter::take_request() {
  for (std::size_t i = 0; i < caller_.rates.size(); ++i) {
    if (caller_.rates[i]->try_acquire(RateLimit::Clock::now())) continue;
    for (std::size_t earlier = 0; earlier < i; ++earlier) caller_.rates[earlier]->give_back();
    return false;
  }
  return true;
}

}  // namespace zkp::cluster::gateway
