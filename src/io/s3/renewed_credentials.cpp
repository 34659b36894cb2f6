#include "io/s3/renewed_credentials.h"

#include <algorithm>

#include "base/log/log.h"
#include "base/os/system_random.h"

namespace zkp::io::s3 {
namespace {

constexpr base::Duration kMinPause{250}, kMaxPause{6000};  // The bounds of the backoff in ms.
// Callers wait for this many tries of a renewal, unless one of them is slow.
constexpr unsigned kAwaitedTries = 3;
constexpr std::chrono::seconds kSlowTry{1};
constexpr int kRefusalBurst = 5;  // Refusals may cause this many renewals in a row.
constexpr std::chrono::seconds kRefusalInterval{2};  // After those, they may cause one this often.

// Returns an exponential backoff with jitter, which is kMinPause or more.
base::Duration backoff(unsigned failures) {
  const auto longest = std::min(kMinPause * (1 << std::min(failures, 8U)), kMaxPause);
  return longest * static_cast<int>(50 + base::SystemRandom().next_u64() % 50) / 100;
}

}  // namespace

base::Result<SharedCredentials> RenewedCredentials::current(std::chrono::milliseconds max_wait,
                                                            const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  if (!thread_.joinable()) thread_ = std::jthread(std::bind_front(&RenewedCredentials::run, this));
  if (Clock::now() >= valid_until_) ZKP_CHECK(await_renewal(lock, max_wait, stop));
  return credentials_;
}

// Refused credentials stay in use until there are new ones, as they may only lack a permission.
base::Result<bool> RenewedCredentials::replace(const SharedCredentials& refused,
                                               const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  if (credentials_ != refused) return true;
  const auto now = Clock::now();
  if (failures_ == 0 && renew_at_ > now) {
    if (refusals_paid_at_ > now + (kRefusalBurst - 1) * kRefusalInterval) return false;
    refusals_paid_at_ = std::max(refusals_paid_at_, now) + kRefusalInterval;
    renew_at_ = now;
    changed_.notify_all();
  }
  ZKP_CHECK(await_renewal(lock, kNoWaitLimit, stop));
  return true;
}

base::Status RenewedCredentials::await_renewal(std::unique_lock<std::mutex>& lock,
                                               std::chrono::milliseconds max_wait,
                                               const std::stop_token& stop) {
  const SharedCredentials old = credentials_;
  changed_.wait_for(lock, stop, max_wait, [&] { return credentials_ != old || failure_; });
  if (credentials_ != old) return {};
  if (stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "stopped"};
  return failure_.value_or(storage_error("the provider of credentials has not answered yet"));
}

void RenewedCredentials::run(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  while (true) {
    const Clock::time_point planned = renew_at_;
    changed_.wait_until(lock, stop, planned, [&] { return renew_at_ != planned; });
    if (stop.stop_requested()) return;
    lock.unlock();
    const auto start = Clock::now();
    auto session = fetch_(stop);
    if (stop.stop_requested()) return;
    lock.lock();
    if (session.ok()) {
      take(*std::move(session));
    } else {
      note_failure(session.error(), Clock::now() - start);
    }
    changed_.notify_all();
  }
}

// A session that seems expired is used until the next renewal, because a clock may be wrong.
void RenewedCredentials::take(TemporaryKey session) {
  base::log_line(failure_ ? base::LogLevel::info : base::LogLevel::debug,
                 fmt::format("The object storage has new credentials for {} s",
                             session.lifetime / std::chrono::seconds(1)));
  const auto now = Clock::now();
  expired_sessions_ = session.lifetime > base::Duration::zero() ? 0 : expired_sessions_ + 1;
  renew_at_ = now + (expired_sessions_ > 0 ? backoff(expired_sessions_)
                                           : std::max(session.lifetime / 2, kMinPause));
  valid_until_ = std::max(now + session.lifetime, renew_at_);
  credentials_ = std::make_shared<const AccessKey>(std::move(session.credentials));
  failures_ = 0;
  failure_.reset();
}

void RenewedCredentials::note_failure(const base::Error& error, Clock::duration took) {
  const auto now = Clock::now();
  const auto left = std::chrono::duration_cast<base::Duration>(valid_until_ - now);
  const bool is_valid = left > base::Duration::zero();
  base::Duration pause = backoff(++failures_);
  if (is_valid) pause = std::clamp(left / 2, kMinPause, pause);
  renew_at_ = now + pause;
  if (!failure_ && failures_ < kAwaitedTries && took < kSlowTry) return;
  // Without valid credentials, the callers get the error and report it.
  if (!failure_ && is_valid) {
    base::log_warning("{}. The present credentials last for {} s", error.message,
                      left / std::chrono::seconds(1));
  }
  failure_ = error;
}

}  // namespace zkp::io::s3
