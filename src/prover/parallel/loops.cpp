#include "prover/parallel/loops.h"

#include <algorithm>
#include <atomic>

#include "prover/parallel/runtime.h"
#include "prover/parallel/scaling.h"

namespace zkp::prover::parallel {

void for_each(std::size_t count, base::FunctionRef<void(std::size_t)> function) {
  if (ScalingMeter* const meter = ScalingMeter::current()) {
    meter->run_tasks(count, function);
  } else {
    runtime::run_loop(count, function);
  }
}

void for_chunks(std::size_t count, std::size_t chunk,
                base::FunctionRef<void(std::size_t, std::size_t)> function) {
  for_each((count + chunk - 1) / chunk,
           [&](std::size_t i) { function(i * chunk, std::min((i + 1) * chunk, count)); });
}

void start_in_order(std::size_t count, base::FunctionRef<void(std::size_t)> function) {
  std::atomic<std::size_t> next = 0;  // oneTBB itself does not begin with index 0.
  const auto run = [&](std::size_t) { function(next++); };
  if (ScalingMeter* const meter = ScalingMeter::current()) {
    meter->run_tasks(count, run);
  } else {
    runtime::run_separate_tasks(count, run);
  }
}

void isolate(base::FunctionRef<void()> work) { runtime::isolate(work); }

std::size_t thread_count() {
  constexpr std::size_t kModelledThreads = 64;  // The meter models larger machines.
  return ScalingMeter::current() != nullptr ? kModelledThreads : runtime::thread_count();
}

}  // namespace zkp::prover::parallel
