#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <functional>

#include "prover/parallel/runtime.h"
#include "prover/parallel/scaling.h"

// The parallel loops of a proof. They run on the threads of the calling oneTBB arena, except under
// measure_scaling(), which runs and times their tasks one by one.
namespace zkp::prover::parallel {

// Calls function(i) for each i < count.
template <class Function>
void for_each(std::size_t count, const Function& function) {
  if (ScalingMeter* const meter = ScalingMeter::current()) {
    meter->run_tasks(count, function);
  } else {
    runtime::run_loop(count, function);
  }
}

// Calls function(begin, end) for chunks of [0, count). All but the last have `chunk` elements.
template <class Function>
void for_chunks(std::size_t count, std::size_t chunk, const Function& function) {
  for_each((count + chunk - 1) / chunk,
           [&](std::size_t i) { function(i * chunk, std::min((i + 1) * chunk, count)); });
}

// Calls function(i) for each i < count as a separate task. The tasks start in the order of i.
template <class Function>
void start_in_order(std::size_t count, const Function& function) {
  std::atomic<std::size_t> next = 0;  // oneTBB itself does not begin with index 0.
  const auto run = [&](std::size_t) { function(next++); };
  if (ScalingMeter* const meter = ScalingMeter::current()) {
    meter->run_tasks(count, run);
  } else {
    runtime::run_separate_tasks(count, run);
  }
}

// Calls all functions concurrently, starting them in order.
template <class... Functions>
void invoke(const Functions&... functions) {
  const std::array<std::function<void()>, sizeof...(functions)> tasks = {std::cref(functions)...};
  start_in_order(tasks.size(), [&](std::size_t i) { tasks[i](); });
}

// Runs `work`. While it waits for its own loops, the thread begins no task of another loop.
template <class Work>
void isolate(const Work& work) {
  runtime::isolate(work);
}

// Returns how many threads can work on a loop.
inline std::size_t thread_count() {
  constexpr std::size_t kModelledThreads = 64;
  if (ScalingMeter::current() != nullptr)
    return kModelledThreads;  // The meter models larger machines.
  return runtime::thread_count();
}

// Holds one T for each thread that calls local().
template <class T>
using PerThread = runtime::PerThread<T>;

}  // namespace zkp::prover::parallel
