#include "network/scheduler/fair_share.h"

#include <algorithm>
#include <limits>
#include <tuple>

namespace zkp::network::scheduler {
namespace {

constexpr double kMinAttemptMs = 100;
constexpr double kNone = std::numeric_limits<double>::infinity();

}  // namespace

void FairShare::pass(base::Duration time) {
  for (auto& [project, account] : accounts_) {
    account.used = account.used_after(static_cast<double>(time.count()));
  }
}

void FairShare::take_slot(const ProjectId& project) { accounts_[project].slots += 1; }

void FairShare::free_slot(const ProjectId& project, base::Duration held) {
  Account& account = accounts_.at(project);
  account.slots -= 1;
  account.attempt_ms += (static_cast<double>(held.count()) - account.attempt_ms) / 4;
}

// A project that begins to wait is raised to the lowest usage among the busy projects.
void FairShare::set_waiting(const std::map<ProjectId, task::Allowance>& waiting) {
  double level = kNone;
  for (auto& [project, account] : accounts_) {
    account.waits = account.waits && waiting.contains(project);
    if (account.is_busy()) level = std::min(level, account.used);
  }
  std::erase_if(accounts_, [&](const auto& entry) {
    return !entry.second.is_busy() && entry.second.used <= level;
  });
  for (const auto& [project, allowance] : waiting) {
    Account& account = accounts_[project];
    account.allowance = allowance;
    account.waits = true;
    if (level != kNone) account.used = std::max(account.used, level);
  }
}

// Looks one long attempt ahead. Otherwise a project that is slightly behind would get all free
// slots, and keep them for a long time.
std::vector<ProjectId> FairShare::order() const {
  double ahead_ms = kMinAttemptMs;
  std::vector<ProjectId> projects;
  for (const auto& [project, account] : accounts_) {
    if (account.is_busy()) ahead_ms = std::max(ahead_ms, account.attempt_ms);
    if (account.waits) projects.push_back(project);
  }
  std::ranges::sort(projects, {}, [&](const ProjectId& project) {
    const Account& account = accounts_.at(project);
    return std::tuple(account.used_after(ahead_ms), account.turn, std::string_view(project.value));
  });
  return projects;
}

bool FairShare::is_at_limit(const ProjectId& project) const {
  const Account& account = accounts_.at(project);
  return account.allowance.max_slots != 0 && account.slots >= account.allowance.max_slots;
}

void FairShare::serve(const std::vector<ProjectId>& order, std::size_t place) {
  accounts_.at(order[place]).turn = ++turns_;
  double level = kNone;
  for (const ProjectId& project : std::span(order).subspan(place)) {
    level = std::min(level, accounts_.at(project).used);
  }
  raise(std::span(order).first(place), level);
}

void FairShare::serve_nobody(const std::vector<ProjectId>& order) {
  double level = 0;
  for (const auto& [project, account] : accounts_) level = std::max(level, account.used);
  raise(order, level);
}

// Raises the usage of the projects that were passed over. They all rise by the same amount, because
// they may compete for the same large worker.
void FairShare::raise(std::span<const ProjectId> passed_over, double level) {
  double behind = level;
  for (const ProjectId& project : passed_over) {
    behind = std::min(behind, level - accounts_.at(project).used);
  }
  for (const ProjectId& project : passed_over) accounts_.at(project).used += std::max(behind, 0.0);
  for (auto& [project, account] : accounts_) {
    if (!account.waits) account.used = std::max(account.used, level);
  }
}

}  // namespace zkp::network::scheduler
