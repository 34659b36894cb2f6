#include "cluster/coordinator/scheduler/timings.h"

#include <algorithm>
#include <bit>

namespace zkp::cluster::coordinator::scheduler {
namespace {

constexpr std::size_t kMaxKinds = 4096, kMaxWorkersOfKind = 8, kMaxSamplesOfWorker = 4;
constexpr base::Duration kTimingRetention = std::chrono::minutes(10);
// This is added to both times of a comparison, so that the noise of tiny tasks makes no large ratio.
constexpr double kNoiseMs = 30;
// A prepared key without references is at most this much faster (docs/PREPARED_KEYS.md).
constexpr double kMaxGainOfPreparation = 3;
// Another worker is tried after this many tasks and this time, plus 1 s for each 10 MB of the key.
constexpr std::size_t kMinStreakTasks = 4;
constexpr base::Duration kMinStreakTime = std::chrono::seconds(2);
constexpr base::Duration kMinStreakTimeOfTask = std::chrono::milliseconds(50);
constexpr std::uint64_t kKeyBytesPerStreakMs = 10'000;

}  // namespace

TaskKind kind_of(const task::Task& task, const std::string& key_digest) {
  const auto size_class = static_cast<int>(std::bit_width(task.input_bytes >> 14U));
  return {task.project, key_digest, task.statement.inputs, task.has_upload ? -1 : size_class};
}

std::optional<TimeRatio> Timings::add(const TaskKind& kind, const Sample& sample,
                                      LeaseTime lease_now) {
  const task::Stages& stages = sample.stages;
  const auto loading = sample.had_key ? task::Stages::Duration(0) : stages.key + stages.program;
  const auto busy = std::max(sample.elapsed - stages.queue - loading, task::Stages::Duration(0));
  const Measured own{
      .ms = std::max(std::chrono::duration<double, std::milli>(busy - stages.witness).count(), 0.0),
      .load = std::max<std::size_t>(sample.load, 1),
      .preparation = stages.has_references    ? Preparation::references
                     : stages.is_key_prepared ? Preparation::key
                                              : Preparation::none,
      .timing = stages.timing.value_or(statement::Timing::uniform)};
  if (kinds_.size() >= kMaxKinds && !kinds_.contains(kind)) {
    kinds_.erase(std::ranges::min_element(
        kinds_, {}, [](const auto& entry) { return entry.second.workers.back().at; }));
  }
  OfKind& known = kinds_[kind];
  std::vector<OfWorker>& workers = known.workers;
  const auto found = std::ranges::find(workers, sample.worker, &OfWorker::worker);
  if (found != workers.end()) {
    std::rotate(found, found + 1, workers.end());
  } else {
    if (workers.size() == kMaxWorkersOfKind) workers.erase(workers.begin());
    workers.push_back({sample.worker});
  }
  OfWorker& mine = workers.back();
  if (mine.latest.size() == kMaxSamplesOfWorker) mine.latest.pop_front();
  mine.latest.push_back(own);
  mine.duration = std::chrono::ceil<base::Duration>(busy);
  mine.at = lease_now;
  if (known.streak_worker == sample.worker) {
    known.streak_tasks += 1;
    known.streak_time += std::max(mine.duration, kMinStreakTimeOfTask);
  }
  return compare(known, sample.worker, own);
}

// Each other worker stands for the slowest of its latest attempts, because inputs vary. Of those
// workers, the one at the lower quartile is the standard.
std::optional<TimeRatio> Timings::compare(const OfKind& kind, const WorkerId& worker,
                                          const Measured& own) {
  std::vector<std::pair<double, LeaseTime>> standards;
  for (const OfWorker& other : kind.workers) {
    if (other.worker == worker) continue;
    std::optional<double> slowest_ms;
    for (const Measured& theirs : other.latest) {
      if (theirs.timing != own.timing) continue;
      const bool has_advantage = theirs.preparation > own.preparation;
      if (has_advantage && theirs.preparation == Preparation::references) continue;
      const double crowding = static_cast<double>(own.load) / static_cast<double>(theirs.load);
      const double ms =
          theirs.ms * std::max(crowding, 1.0) * (has_advantage ? kMaxGainOfPreparation : 1);
      slowest_ms = std::max(slowest_ms.value_or(0), ms);
    }
    if (slowest_ms) standards.emplace_back(*slowest_ms, other.at);
  }
  if (standards.empty()) return std::nullopt;
  std::ranges::sort(standards);
  const auto& [ms, at] = standards[(standards.size() - 1) / 4];
  return TimeRatio{.ratio = (own.ms + kNoiseMs) / (ms + kNoiseMs), .standard_at = at};
}

void Timings::note_claim(const TaskKind& kind, const WorkerId& worker) {
  const auto found = kinds_.find(kind);
  if (found == kinds_.end() || found->second.streak_worker == worker) return;
  found->second.streak_worker = worker;
  found->second.streak_tasks = 0;
  found->second.streak_time = {};
}

void Timings::expire(LeaseTime lease_now) {
  for (auto& [kind, known] : kinds_) {
    std::erase_if(known.workers,
                  [&](const OfWorker& each) { return lease_now - each.at > kTimingRetention; });
  }
  std::erase_if(kinds_, [](const auto& entry) { return entry.second.workers.empty(); });
}

std::optional<base::Duration> Timings::duration(const TaskKind& kind) const {
  const auto found = kinds_.find(kind);
  if (found == kinds_.end()) return std::nullopt;
  return std::ranges::min_element(found->second.workers, {}, &OfWorker::duration)->duration;
}

const WorkerId* Timings::sole_worker(const TaskKind& kind, std::uint64_t key_bytes) const {
  const auto found = kinds_.find(kind);
  if (found == kinds_.end()) return nullptr;
  const OfKind& known = found->second;
  const bool is_long =
      known.streak_tasks >= kMinStreakTasks &&
      known.streak_time >= kMinStreakTime + base::Duration(key_bytes / kKeyBytesPerStreakMs);
  return is_long ? &known.streak_worker : nullptr;
}

}  // namespace zkp::cluster::coordinator::scheduler
