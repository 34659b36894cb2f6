#pragma once

#include <algorithm>
#include <chrono>
#include <vector>

// Measures the time and the memory of a computation.
namespace zkp::prover::tools::inline ZKP_CURVE {

// Returns the peak resident memory in MiB since reset_peak_memory().
double peak_memory_mb();
void reset_peak_memory();

struct Measurement {
  double seconds;  // The time is the median of all runs.
  double spread;   // The range of the times, divided by their median, shows the noise.
};

template <class Work>
Measurement measure(int runs, const Work& work) {
  std::vector<double> seconds;
  for (int i = 0; i < runs; ++i) {
    const auto begin = std::chrono::steady_clock::now();
    work();
    seconds.push_back(
        std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count());
  }
  std::ranges::sort(seconds);
  const double median = seconds[seconds.size() / 2];
  return {median, (seconds.back() - seconds.front()) / median};
}

}  // namespace zkp::prover::tools::inline ZKP_CURVE
