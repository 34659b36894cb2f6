#include "io/certificates/rejection_log.h"

#include "base/log/log.h"

namespace zkp::io::certificates {
namespace {

constexpr std::chrono::seconds kPeriod{10};
constexpr int kMaxInPeriod = 10;
constexpr std::size_t kMaxKept = 10;
constexpr std::chrono::minutes kRetention{5};

}  // namespace

void RejectionLog::add(std::string_view reason, Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  std::erase_if(latest_, [&](const Rejection& rejection) { return rejection.reason == reason; });
  if (latest_.size() == kMaxKept) latest_.pop_back();
  latest_.insert(latest_.begin(), {std::string(reason), now});
  if (now - since_ >= kPeriod) {
    if (omitted_ > 0) base::log_warning("Rejected {} more connections or calls", omitted_);
    since_ = now;
    logged_ = omitted_ = 0;
  }
  if (logged_ < kMaxInPeriod) {
    ++logged_;
    base::log_warning("Rejected: {}", reason);
  } else {
    ++omitted_;
  }
}

std::vector<std::string> RejectionLog::latest(Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> reasons;
  for (const Rejection& rejection : latest_) {
    if (now - rejection.at <= kRetention) reasons.push_back(rejection.reason);
  }
  return reasons;
}

}  // namespace zkp::io::certificates
