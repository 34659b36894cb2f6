#include "cluster/coordinator/scheduler/fair_queuing.h"

#include <algorithm>
#include <limits>
#include <set>
#include <tuple>

namespace zkp::cluster::coordinator::scheduler {
namespace {

// order() predicts the usage for at least this time, even if all attempts are shorter.
constexpr double kMinAttemptMs = 100;
constexpr double kInfinity = std::numeric_limits<double>::infinity();

}  // namespace

void FairQueuing::charge(base::Duration time) {
  for (auto& [project, account] : accounts_) {
    account.usage = account.usage_after(static_cast<double>(time.count()));
  }
}

void FairQueuing::take_slot(const ProjectId& project) { accounts_[project].slots += 1; }

void FairQueuing::free_slot(const ProjectId& project, base::Duration held) {
  Account& account = accounts_.at(project);
  account.slots -= 1;
  account.attempt_ms += (static_cast<double>(held.count()) - account.attempt_ms) / 4;
}

// The usage of a project that begins to wait is raised to the lowest one among the busy projects.
void FairQueuing::set_waiting(const std::map<ProjectId, task::Allowance>& waiting) {
  double level = kInfinity;
  for (auto& [project, account] : accounts_) {
    account.is_waiting = account.is_waiting && waiting.contains(project);
    if (account.is_busy()) level = std::min(level, account.usage);
  }
  std::erase_if(accounts_, [&](const auto& entry) {
    return !entry.second.is_busy() && entry.second.usage <= level;
  });
  for (const auto& [project, allowance] : waiting) {
    Account& account = accounts_[project];
    account.allowance = allowance;
    account.is_waiting = true;
    if (level != kInfinity) account.usage = std::max(account.usage, level);
  }
}

// Sorts by the usage that the projects will have after one more long attempt in their present
// slots. Otherwise a project that is slightly behind would get all free slots, and keep them long.
std::vector<ProjectId> FairQueuing::order() const {
  double ahead_ms = kMinAttemptMs;
  for (const auto& [project, account] : accounts_) {
    if (account.is_busy()) ahead_ms = std::max(ahead_ms, account.attempt_ms);
  }
  std::vector<std::pair<std::pair<double, std::uint64_t>, const ProjectId*>> ranked;
  for (const auto& [project, account] : accounts_) {
    if (account.is_waiting)
      ranked.push_back({{account.usage_after(ahead_ms), account.turn}, &project});
  }
  std::ranges::sort(ranked, {},
                    [](const auto& entry) { return std::tie(entry.first, *entry.second); });
  std::vector<ProjectId> projects;
  projects.reserve(ranked.size());
  for (const auto& [rank, project] : ranked) projects.push_back(*project);
  return projects;
}

bool FairQueuing::is_at_limit(const ProjectId& project) const {
  const Account& account = accounts_.at(project);
  return account.allowance.max_slots != 0 && account.slots >= account.allowance.max_slots;
}

void FairQueuing::serve(const std::vector<ProjectId>& order, std::size_t place) {
  accounts_.at(order[place]).turn = ++turns_;
  double level = kInfinity;
  const std::set<ProjectId> passed_over(order.begin(),
                                        order.begin() + static_cast<std::ptrdiff_t>(place));
  for (const auto& [project, account] : accounts_) {
    if (account.is_waiting && !passed_over.contains(project))
      level = std::min(level, account.usage);
  }
  raise_usage(std::span(order).first(place), level);
}

void FairQueuing::serve_nobody(const std::vector<ProjectId>& order) {
  double level = 0;
  for (const auto& [project, account] : accounts_) level = std::max(level, account.usage);
  raise_usage(order, level);
}

// All projects rise by the same amount, because they may compete for the same large worker.
void FairQueuing::raise_usage(std::span<const ProjectId> passed_over, double level) {
  double behind = level;
  for (const ProjectId& project : passed_over) {
    behind = std::min(behind, level - accounts_.at(project).usage);
  }
  for (const ProjectId& project : passed_over) accounts_.at(project).usage += std::max(behind, 0.0);
  for (auto& [project, account] : accounts_) {
    if (!account.is_waiting) account.usage = std::max(account.usage, level);
  }
}

}  // namespace zkp::cluster::coordinator::scheduler
