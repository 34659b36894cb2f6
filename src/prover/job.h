#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string_view>

#include "base/random.h"
#include "base/result.h"
#include "prover/value_range.h"
#include "statement/timing.h"

namespace zkp::prover {

namespace math {
struct Kernels;
}

using statement::plan_work;
using statement::Timing;

// The stages of a proof, in order. `key` and `program` are the fetching and loading of those files,
// and `key` is also the preparation of a key.
enum class Stage : std::uint8_t { queued, key, program, witness, proof };

// Receives the finished fraction of a long operation, from 0 to 1, and the name of the part that
// has advanced. Any thread may call it, but only one at a time.
using Progress = std::function<void(double fraction, const char* part)>;

inline constexpr std::chrono::milliseconds kDefaultWitnessTime = std::chrono::minutes(10);

// The context of a long operation. The caller makes one, and all layers pass it on, down to the
// MSMs. The callbacks are optional, and only watch: no decision may depend on what they are told.
struct Job {
  const math::Kernels& kernels;
  base::Random& random;
  std::stop_token stop = {};
  Progress progress = {};  // In a proof, this is the progress of the stage `proof`.
  std::function<void(Stage stage)> on_stage = {};
  // The engine starts this many threads, or one for each core. Lower layers run on the caller's.
  unsigned threads = 0;
  std::chrono::milliseconds witness_time = kDefaultWitnessTime;  // The limit for one witness.
  // Receives the lines of circom's log(), which may contain private inputs.
  std::function<void(std::string_view line)> log = {};
  Timing timing = Timing::uniform;
  // Ranges that hold for all witnesses of the circuit, which make uniform proofs faster.
  std::shared_ptr<const WireRanges> ranges = {};

  // Reports that a stage begins. Fails with cancelled if a stop was requested.
  base::Status enter(Stage stage) const {
    if (on_stage) on_stage(stage);
    if (stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "cancelled"};
    return {};
  }
  // Returns the job for repeating a part of the work, whose progress has been reported already.
  [[nodiscard]] Job unwatched() const {
    return {kernels, random, stop, {}, {}, threads, witness_time, {}, timing, ranges};
  }
};

// Adds up the progress of several threads, and reports it to a callback. It is thread-safe.
class ProgressMeter {
 public:
  // `total` is the amount of all work, in the unit of add(). REQUIRES: total > 0.
  ProgressMeter(const Progress& progress, double total) : progress_(progress), total_(total) {}

  void add(double work, const char* stage) {
    if (!progress_) return;
    const std::scoped_lock lock(mutex_);
    done_ += work;
    // Rounding errors must not keep the last report below 1.
    progress_(done_ < total_ * (1 - 1e-12) ? done_ / total_ : 1.0, stage);
  }

 private:
  const Progress& progress_;
  const double total_;
  std::mutex mutex_;
  double done_ = 0;
};

}  // namespace zkp::prover
