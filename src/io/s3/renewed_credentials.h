#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

#include "io/s3/credential_source.h"
#include "io/s3/session.h"

namespace zkp::io::s3 {

// Keeps temporary credentials fresh. After their first use, one thread renews them at half of their
// lifetime. Only this thread asks the provider, so the number of callers does not matter. After a
// failure it retries with backoff, and callers without valid credentials get the error at once.
class RenewedCredentials final : public CredentialSource {
 public:
  // REQUIRES: the function returns in a bounded time, and soon after a stop request.
  using Fetch = std::function<base::Result<TemporaryKey>(const std::stop_token& stop)>;
  explicit RenewedCredentials(Fetch fetch) : fetch_(std::move(fetch)) {}

  base::Result<SharedCredentials> current(std::chrono::milliseconds max_wait,
                                          const std::stop_token& stop) override;
  // Refusals cause at most five renewals in a row, and then one every two seconds.
  base::Result<bool> replace(const SharedCredentials& refused,
                             const std::stop_token& stop) override;
  [[nodiscard]] bool renews() const override { return true; }

 private:
  using Clock = std::chrono::steady_clock;

  void run(const std::stop_token& stop);
  // REQUIRES: mutex_ is held for take(), note_failure() and await_renewal().
  void take(TemporaryKey session);
  void note_failure(const base::Error& error, Clock::duration took);
  base::Status await_renewal(std::unique_lock<std::mutex>& lock, std::chrono::milliseconds max_wait,
                             const std::stop_token& stop);

  const Fetch fetch_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  SharedCredentials credentials_;
  Clock::time_point valid_until_;
  Clock::time_point renew_at_;  // The time is in the past while a renewal runs.
  // A rate limiter: each renewal after a refusal adds 2 s to this time, up to 10 s from now.
  Clock::time_point refusals_paid_at_;
  unsigned failures_ = 0, expired_sessions_ = 0;  // Consecutive failed and expired renewals.
  std::optional<base::Error> failure_;            // If this is set, callers do not wait.
  std::jthread thread_;
};

}  // namespace zkp::io::s3
