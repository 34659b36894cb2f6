#include "prover/math/parallel/scaling.h"

#include <algorithm>

#include "base/assert.h"
#include "base/os/this_thread.h"

namespace zkp::prover::math::parallel {

double thread_seconds() { return std::chrono::duration<double>(base::thread_cpu_time()).count(); }

void ScalingMeter::begin_piece() { piece_began_ = clock_(); }

void ScalingMeter::end_piece() {
  const double seconds = clock_() - piece_began_;
  total_.work += seconds;
  total_.span += seconds;
}

void ScalingMeter::run_tasks(std::size_t count, const std::function<void(std::size_t)>& task) {
  end_piece();
  const double span_before = total_.span;
  double longest = 0;
  for (std::size_t i = 0; i < count; ++i) {
    total_.span = 0;
    begin_piece();
    task(i);
    end_piece();
    longest = std::max(longest, total_.span);
  }
  total_.span = span_before + longest;
  begin_piece();
}

Scaling measure_scaling(const std::function<void()>& computation, double (*clock)()) {
  ZKP_ASSERT(ScalingMeter::current_ == nullptr);
  ScalingMeter meter(clock);
  ScalingMeter::current_ = &meter;
  meter.begin_piece();
  computation();
  meter.end_piece();
  ScalingMeter::current_ = nullptr;
  return meter.total_;
}

}  // namespace zkp::prover::math::parallel
