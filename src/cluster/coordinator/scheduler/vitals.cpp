#include "cluster/coordinator/scheduler/vitals.h"

#include <algorithm>
#include <array>
#include <span>

#include "base/assert.h"

namespace zkp::cluster::coordinator::scheduler {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t kMinRatios = 3, kMaxRatios = 5;
// A worker becomes slow at kSlowRatio, and stays so until it is below kRecoveredRatio.
constexpr double kLaggingRatio = 1.2, kRecoveredRatio = 2, kSlowRatio = 2.5;
constexpr base::Duration kSlowDisk = 2s, kHangingDisk = 10s;
// A task that goes to a stalled or unreliable worker is expected to lose this time.
constexpr base::Duration kStallDelay = 30s;
constexpr base::Duration kSlowProbeInterval = 10s, kStalledProbeInterval = 30s;
constexpr base::Duration kEvidenceRetention = 10min, kStallRetention = 2min;
// A worker is declining if it has declined so many attempts, over so long a time.
constexpr int kMinDeclines = 3;
constexpr base::Duration kMinDecliningTime = 10s, kDeclineRetention = 1min;
constexpr std::size_t kMaxDeclinedKeys = 64;

}  // namespace

const char* name_of(Condition condition) {
  switch (condition) {
    case Condition::healthy:
      return "healthy";
    case Condition::slow:
      return "slow";
    case Condition::declining:
      return "declining";
    case Condition::stalled:
      return "stalled";
    case Condition::unreliable:
      return "unreliable";
  }
  ZKP_ASSERT(false);
}

void Vitals::note_heartbeat(const Report& report, LeaseTime lease_now) {
  report_ = report;
  if (report.has_stalled_attempt) stalled_at_ = lease_now;
}

// A result for one key says nothing about another, for which a full disk may have no room.
void Vitals::note_result(const std::string& key_digest) {
  stalled_at_.reset();
  declines_.erase(key_digest);
}

void Vitals::note_decline(const std::string& key_digest, base::Duration pause,
                          LeaseTime lease_now) {
  if (declines_.empty()) first_decline_at_ = lease_now;
  last_decline_at_ = lease_now;
  forget_declines_at_ = std::max(forget_declines_at_, lease_now + pause + kDeclineRetention);
  if (declines_.size() == kMaxDeclinedKeys) declines_.erase(declines_.begin());
  int& count = declines_[key_digest];
  count = std::min(count + 1, kMinDeclines);
}

// Only a standard that was measured after the first suspicion can make a worker slow. Otherwise the
// tasks may have become harder, or the leader slower, for all workers.
void Vitals::note_comparison(const TimeRatio& comparison, LeaseTime lease_now) {
  if (ratios_.size() == kMaxRatios) ratios_.erase(ratios_.begin());
  ratios_.push_back(comparison.ratio);
  compared_at_ = lease_now;
  if (ratio() < kRecoveredRatio) is_slow_ = false;
  if (comparison.ratio < kSlowRatio) {
    if (ratio() < kSlowRatio) suspected_at_.reset();
  } else if (!suspected_at_) {
    suspected_at_ = lease_now;
  } else if (ratio() >= kSlowRatio && comparison.standard_at > *suspected_at_) {
    is_slow_ = true;
  }
}

void Vitals::note_restart() {
  Vitals fresh;
  fresh.reliability_ = std::move(reliability_);
  *this = std::move(fresh);
}

void Vitals::expire(LeaseTime lease_now) {
  reliability_.expire(lease_now);
  if (stalled_at_ && lease_now - *stalled_at_ > kStallRetention) stalled_at_.reset();
  if (lease_now > forget_declines_at_) declines_.clear();
  if (lease_now - compared_at_ <= kEvidenceRetention) return;
  ratios_.clear();
  suspected_at_.reset();
  is_slow_ = false;
}

Condition Vitals::condition() const {
  if (reliability_.is_unreliable()) return Condition::unreliable;
  if (handicap() == 2) return Condition::stalled;
  int declines = 0;
  for (const auto& [key, count] : declines_) declines += count;
  if (declines >= kMinDeclines && last_decline_at_ - first_decline_at_ >= kMinDecliningTime) {
    return Condition::declining;
  }
  return handicap() == 1 ? Condition::slow : Condition::healthy;
}

bool Vitals::hangs() const {
  return report_.has_stalled_attempt || report_.has_stalled_setup ||
         report_.disk_delay >= kHangingDisk;
}

int Vitals::handicap() const {
  if (stalled_at_ || hangs() || reliability_.is_unreliable()) return 2;
  return is_slow_ || report_.disk_delay >= kSlowDisk ? 1 : 0;
}

double Vitals::ratio() const {
  if (ratios_.size() < kMinRatios) return 1;
  std::array<double, kMaxRatios> copy{};
  const std::span sorted(copy.begin(), std::ranges::copy(ratios_, copy.begin()).out);
  std::ranges::sort(sorted);
  return sorted[(sorted.size() - 1) / 2];
}

bool Vitals::lags() const { return ratio() >= kLaggingRatio; }

std::optional<double> Vitals::relative_speed() const {
  if (ratios_.size() < kMinRatios) return std::nullopt;
  return 1 / std::max(ratio(), 1.0);
}

// A worker needs its disk only for a key that it does not have in memory.
base::Duration Vitals::delay_of(base::Duration duration, bool has_key) const {
  if (stalled_at_ || report_.has_stalled_attempt || reliability_.is_unreliable())
    return kStallDelay;
  if (!has_key && report_.disk_delay >= kHangingDisk) return base::Duration::max();
  const base::Duration for_disk = has_key ? 0s : report_.disk_delay;
  if (!is_slow_) return for_disk;
  return for_disk + std::chrono::ceil<base::Duration>((ratio() - 1) * std::max(duration, 30ms));
}

// Heartbeats show whether a disk or an attempt that still hangs has recovered.
std::optional<base::Duration> Vitals::probe_interval() const {
  if (report_.has_stalled_attempt || report_.disk_delay >= kSlowDisk) return std::nullopt;
  if (reliability_.rests()) return std::nullopt;
  if (stalled_at_ || reliability_.is_unreliable()) return kStalledProbeInterval;
  if (ratios_.empty()) return std::nullopt;
  if (is_slow_ ? ratios_.back() < kRecoveredRatio : ratios_.back() >= kSlowRatio) return 0s;
  return lags() ? std::optional(kSlowProbeInterval) : std::nullopt;
}

}  // namespace zkp::cluster::coordinator::scheduler
