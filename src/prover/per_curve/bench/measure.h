#pragma once

#include <algorithm>
#include <chrono>
#include <vector>

// Measures the time and the memory of a computation.
namespace zkp::prover::inline ZKP_CURVE {

// Returns the peak memory since reset_peak_memory(); see proc_pid_status(5).
double peak_memory_mb();
void reset_peak_memory();

// Returns the seconds of each run of `work`, sorted.
template <class Work>
std::vector<double> measure(int runs, const Work& work) {
  std::vector<double> seconds;
  for (int i = 0; i < runs; ++i) {
    const auto begin = std::chrono::steady_clock::now();
    work();
    seconds.push_back(
        std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count());
  }
  std::ranges::sort(seconds);
  return seconds;
}
double median(const std::vector<double>& sorted);
// Returns the range of the runs divided by the median, as a measure of the noise.
double spread(const std::vector<double>& sorted);

}  // namespace zkp::prover::inline ZKP_CURVE
