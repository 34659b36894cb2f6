#pragma once

#include <chrono>

#include "prover/prover.h"
#include "services/status/durations.h"

namespace zkp::services::worker {

// Measures the duration of each stage of one proof. This class is not thread-safe.
class StageClock {
 public:
  // REQUIRES: `durations` outlives this object.
  explicit StageClock(status::Durations& durations) : durations_(durations) {}

  // Notes that the proof is in this stage. If the stage is new, records the previous one's time.
  void enter(prover::Stage stage) {
    if (stage == stage_) return;
    end();
    stage_ = stage;
    began_ = Clock::now();
  }
  // Records the time of the current stage. It is not called for a stage that fails.
  void end() {
    if (stage_ == prover::Stage::queued) return;
    durations_.observe(Clock::now() - began_, {{"stage", name_of(stage_)}});
  }
  [[nodiscard]] prover::Stage stage() const { return stage_; }

 private:
  using Clock = std::chrono::steady_clock;
  status::Durations& durations_;
  prover::Stage stage_ = prover::Stage::queued;
  Clock::time_point began_{};
};

}  // namespace zkp::services::worker
