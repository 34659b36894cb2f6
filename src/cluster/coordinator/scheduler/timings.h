#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "cluster/coordinator/scheduler/events.h"
#include "cluster/coordinator/scheduler/vitals.h"

namespace zkp::cluster::coordinator::scheduler {

// Tasks of one kind should take the same time: they have the same project and key, and inputs of
// the same form and of a similar size.
using TaskKind = std::tuple<task::ProjectId, std::string, statement::InputKind, int>;
TaskKind kind_of(const task::Task& task, const std::string& key_digest);

// Remembers how long each kind of task has recently taken on a few workers, and compares a worker
// with the others. Wherever two attempts differ in more than their worker, the comparison favours
// the worker that is being judged. It is not thread-safe.
class Timings {
 public:
  // A successful attempt.
  struct Sample {
    WorkerId worker;
    // The time from sending the task to receiving the proof, which includes the network's delay.
    base::Duration elapsed{0};
    task::Stages stages;
    bool had_key = false;  // The worker had no need to download or load the circuit's files.
    std::size_t load = 1;  // The number of attempts that shared the worker's cores.
  };
  // Records the attempt. Returns nothing if no other worker has run a comparable one.
  std::optional<TimeRatio> add(const TaskKind& kind, const Sample& sample, LeaseTime lease_now);
  void note_claim(const TaskKind& kind, const WorkerId& worker);
  // Forgets the times that are too old to say anything.
  void expire(LeaseTime lease_now);

  // Returns how long such a task last took on the fastest worker, apart from loading its files.
  [[nodiscard]] std::optional<base::Duration> duration(const TaskKind& kind) const;
  // Returns the worker that has got all tasks of this kind for so long that another one should run
  // the next, for comparison, or null. A larger key takes longer to load, and so makes this rarer.
  [[nodiscard]] const WorkerId* sole_worker(const TaskKind& kind, std::uint64_t key_bytes) const;

 private:
  enum class Preparation : std::uint8_t { none, key, references };
  struct Measured {
    double ms;  // The time that depends on the worker, and not on the task's witness program.
    std::size_t load;
    Preparation preparation;
    statement::Timing timing;
  };
  struct OfWorker {
    WorkerId worker;
    std::deque<Measured> latest = {};
    base::Duration duration{0};
    LeaseTime at{};
  };
  struct OfKind {
    std::vector<OfWorker> workers;  // The one with the newest sample comes last.
    WorkerId streak_worker;         // It has got the latest tasks, and no other worker has.
    std::size_t streak_tasks = 0;
    base::Duration streak_time{0};
  };
  static std::optional<TimeRatio> compare(const OfKind& kind, const WorkerId& worker,
                                          const Measured& own);

  std::map<TaskKind, OfKind> kinds_;
};

}  // namespace zkp::cluster::coordinator::scheduler
