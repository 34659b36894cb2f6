#pragma once

#include <chrono>

#include "base/json/json_text.h"
#include "cli/command/command.h"
#include "cli/output/answer.h"
#include "cli/program/machine.h"

// What the subcommands of `zkp bench` share.
namespace zkp::apps {

struct BenchOptions {
  int threads = static_cast<int>(core_count());
  int runs = 5;
  int log_size = 16;
  std::size_t constraints = 65'520;
  std::string group = "g1", zkey, witness, request, wasm, input, save, cache;
  int at_once = 1;
  bool windows = false, scaling = false;
  AnswerFormat format;
};

// What every report begins with.
Json heading(const char* what, const BenchOptions& options, const Environment& environment);
std::string describe_report(const Json& report, std::size_t width);

// The peak memory since forget_peak_memory(); see proc_pid_status(5).
double peak_memory_mb();
void forget_peak_memory();

// The seconds of each run of `work`, sorted.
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
// The range of the runs divided by the median, as a measure of the noise.
double spread(const std::vector<double>& sorted);

base::Status bench_groth16(const BenchOptions& options, const Environment& environment);

}  // namespace zkp::apps
