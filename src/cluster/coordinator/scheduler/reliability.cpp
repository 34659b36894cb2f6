#include "cluster/coordinator/scheduler/reliability.h"

#include <algorithm>

namespace zkp::cluster::coordinator::scheduler {
namespace {

using namespace std::chrono_literals;

constexpr base::Duration kFirstRest = 30s, kMaxRest = 5min, kFaultRetention = 15min;
constexpr std::size_t kMaxFaults = 100;
// A connection that is back within the lease loses no work, so only several breaks make a fault.
constexpr std::size_t kReconnectionsPerFault = 3;
constexpr base::Duration kReconnectionRetention = 1min;

}  // namespace

Reliability Reliability::resumed(std::uint32_t open_faults, LeaseTime lease_now) {
  Reliability reliability;
  reliability.faults_.resize(std::min<std::size_t>(open_faults, kMaxFaults), {lease_now, {}});
  return reliability;
}

std::uint32_t Reliability::open_faults() const {
  return static_cast<std::uint32_t>(is_unreliable() || faults_.empty() ? faults_.size() : 1);
}

void Reliability::note_fault(std::vector<task::TaskId> tasks, LeaseTime lease_now) {
  if (faults_.size() == kMaxFaults) faults_.pop_front();
  faults_.push_back({lease_now, std::move(tasks)});
  has_rested_ = has_recovered_ = false;
}

void Reliability::note_reconnection(LeaseTime lease_now) {
  std::erase_if(reconnections_,
                [&](LeaseTime at) { return lease_now - at > kReconnectionRetention; });
  reconnections_.push_back(lease_now);
  if (reconnections_.size() < kReconnectionsPerFault) return;
  reconnections_.clear();
  note_fault({}, lease_now);
}

void Reliability::note_proof() { has_recovered_ = has_rested_; }

void Reliability::excuse(const task::TaskId& cause) {
  std::erase_if(faults_,
                [&](const Fault& fault) { return std::ranges::count(fault.tasks, cause) > 0; });
}

void Reliability::expire(LeaseTime lease_now) {
  std::erase_if(faults_,
                [&](const Fault& fault) { return lease_now - fault.at > kFaultRetention; });
  if (faults_.size() < 2 || has_rested_) return;
  const int doublings = static_cast<int>(std::min<std::size_t>(faults_.size() - 2, 8));
  has_rested_ = lease_now - faults_.back().at >= std::min(kFirstRest * (1 << doublings), kMaxRest);
}

}  // namespace zkp::cluster::coordinator::scheduler
