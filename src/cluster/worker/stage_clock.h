#pragma once

#include <chrono>
#include <optional>

#include "cluster/status/durations.h"
#include "cluster/task/stages.h"
#include "prover/job.h"

namespace zkp::cluster::worker {

// Measures the duration of each stage of one proof. This class is not thread-safe.
class StageClock {
 public:
  // REQUIRES: `durations` outlives this object.
  explicit StageClock(status::Durations& durations) : durations_(durations) {}

  // Records the previous stage's time, unless this stage has begun already.
  void enter(prover::Stage stage) {
    if (stage == stage_) return;
    end_stage();
    stage_ = stage;
  }
  void note_progress(double fraction) {
    if (fraction >= 1 && !proved_at_) proved_at_ = Clock::now();
  }
  // Records the time of the last stage, and returns all times. The prover has no stage for its
  // verification, which is what follows the last progress of a proof. It is not called after a failure.
  task::Stages end() {
    end_stage();
    if (proved_at_) stages_.verification = std::chrono::floor<Duration>(began_ - *proved_at_);
    stages_.proof -= stages_.verification;
    return stages_;
  }

 private:
  using Clock = std::chrono::steady_clock;
  using Duration = task::Stages::Duration;

  void end_stage() {
    const Clock::time_point now = Clock::now();
    const Duration time = std::chrono::ceil<Duration>(now - began_);
    began_ = now;
    if (stage_ == prover::Stage::queued) return;
    const std::pair<Duration&, const char*> stages[] = {{stages_.key, "key"},
                                                        {stages_.program, "program"},
                                                        {stages_.witness, "witness"},
                                                        {stages_.proof, "proof"}};
    const auto& [total, name] = stages[static_cast<std::size_t>(stage_) - 1];
    total += time;
    durations_.observe(time, {{"stage", name}});
  }

  status::Durations& durations_;
  task::Stages stages_;
  prover::Stage stage_ = prover::Stage::queued;
  Clock::time_point began_{};
  std::optional<Clock::time_point> proved_at_;
};

}  // namespace zkp::cluster::worker
