#include "network/certificates/rejection_log.h"

#include "base/log/log.h"

namespace zkp::network::certificates {
namespace {

constexpr std::chrono::seconds kPeriod{10};
constexpr int kMostInPeriod = 10;
constexpr std::size_t kMostKept = 10;
constexpr std::chrono::minutes kKept{5};

}  // namespace

void RejectionLog::add(std::string_view reason, Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  std::erase_if(latest_, [&](const Rejection& one) { return one.reason == reason; });
  if (latest_.size() == kMostKept) latest_.pop_back();
  latest_.insert(latest_.begin(), {std::string(reason), now});
  if (now - since_ >= kPeriod) {
    if (omitted_ > 0) base::log_warning("Rejected {} more connections or calls", omitted_);
    since_ = now;
    logged_ = omitted_ = 0;
  }
  if (logged_ < kMostInPeriod) {
    ++logged_;
    base::log_warning("Rejected: {}", reason);
  } else {
    ++omitted_;
  }
}

std::vector<std::string> RejectionLog::latest(Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> reasons;
  for (const Rejection& one : latest_) {
    if (now - one.at <= kKept) reasons.push_back(one.reason);
  }
  return reasons;
}

}  // namespace zkp::network::certificates
