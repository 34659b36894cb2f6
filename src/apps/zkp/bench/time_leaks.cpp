#include "apps/zkp/bench/time_leaks.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <filesystem>
#include <numeric>

#include "apps/zkp/shared/timing.h"
#include "apps/zkp/shared/witness_files.h"
#include "prover/engine/prepared.h"

namespace zkp::apps {
namespace {

using SortedTimes = std::vector<double>;

double seconds_since(std::chrono::steady_clock::time_point start) {
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

double quantile_of(const SortedTimes& times, double share) {
  return times[static_cast<std::size_t>(std::lround(share * double(times.size() - 1)))];
}

// The mean of the times up to a limit, and the variance of that mean.
struct Estimate {
  double mean, variance;
};
std::optional<Estimate> estimate_of(const SortedTimes& all, double limit) {
  constexpr std::size_t kMinTimes = 20;  // With fewer times, a large t is often an accident.
  const std::span times(all.begin(), std::ranges::upper_bound(all, limit));
  if (times.size() < kMinTimes) return std::nullopt;
  const auto count = double(times.size());
  const double mean = std::accumulate(times.begin(), times.end(), 0.0) / count;
  double squares = 0;
  for (const double time : times) squares += (time - mean) * (time - mean);
  return Estimate{mean, squares / (count - 1) / count};
}

// Returns Welch's t. As in dudect (Reparaz, Balasch, Verbauwhede 2017), the test is repeated without
// the slowest runs, which are mostly noise, and the largest result counts.
std::optional<double> largest_t(const SortedTimes& first, const SortedTimes& second) {
  SortedTimes both;
  std::ranges::merge(first, second, std::back_inserter(both));
  std::optional<double> largest;
  for (const double share : {0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 1.0}) {
    const double limit = quantile_of(both, share);
    const auto a = estimate_of(first, limit), b = estimate_of(second, limit);
    if (!a || !b) continue;
    largest = std::max(largest.value_or(0),
                       std::abs(a->mean - b->mean) / std::sqrt(a->variance + b->variance));
  }
  return largest;
}

const char* verdict_on(std::optional<double> t, double ratio_of_medians) {
  if (!t) return "a test needs two inputs and 20 runs";
  if (*t > 4.5) return "the time tells these inputs apart: t is above 4.5";
  if (ratio_of_medians > 1.02) return "inconclusive: use more runs, or a quieter machine";
  return "no difference was found; more runs can find a smaller one";
}

cli::Json compare_times(std::vector<SortedTimes> times) {
  std::vector<double> medians, means, spreads;
  std::optional<double> t;
  for (std::size_t i = 0; i < times.size(); ++i) {
    std::ranges::sort(times[i]);
    medians.push_back(quantile_of(times[i], 0.5));
    means.push_back(std::reduce(times[i].begin(), times[i].end()) / double(times[i].size()));
    spreads.push_back((quantile_of(times[i], 0.75) - quantile_of(times[i], 0.25)) / medians[i]);
    for (std::size_t j = 0; j < i; ++j) t = std::max(t, largest_t(times[i], times[j]));
  }
  const double ratio = std::ranges::max(medians) / std::ranges::min(medians);
  return {{"seconds", medians},
          {"mean_seconds", means},
          {"interquartile_spread", std::ranges::max(spreads)},
          {"slowest_to_fastest", ratio},
          {"t", t ? cli::Json(*t) : cli::Json()},
          {"verdict", verdict_on(t, ratio)}};
}

// Callgrind counts the instructions of this function by its name.
[[gnu::noinline]] base::Status prove_for_timing(const prover::systems::LoadedKey& key,
                                                const prover::engine::WitnessProgram& program,
                                                std::string_view json, bool reduce_inputs,
                                                const prover::Job& job) {
  ZKP_TRY(const auto inputs, program.curve().read_inputs(json, {.reduce = reduce_inputs}));
  ZKP_CHECK(prover::engine::for_caller_with_inputs(
      prover::engine::full_prove(key, program, inputs, job)));
  return {};
}

}  // namespace

base::Result<cli::Json> measure_time_leaks(const LeakFiles& files, int runs,
                                           const prover::Job& job) {
  namespace engine = prover::engine;
  std::vector<UserFile> inputs;
  for (const std::string& path : files.inputs) {
    ZKP_TRY(UserFile file, UserFile::open_json(path, base::Subject::inputs));
    inputs.push_back(std::move(file));
  }
  const auto start = std::chrono::steady_clock::now();
  ZKP_TRY(const auto zkey, UserFile::open(files.zkey, Kind::zkey));
  ZKP_TRY(const auto wasm, UserFile::open(files.wasm, Kind::wasm));
  ZKP_TRY_FILE(const auto key, files.zkey, engine::load_key(zkey.bytes(), job.threads));
  ZKP_TRY_FILE(const auto program, files.wasm, read_program(wasm));
  ZKP_CHECK(about_file(files.wasm, engine::check_one_circuit(*key, *program)));
  const std::string cache_path =
      files.cache.empty() ? engine::cache_path_of(files.zkey) : files.cache;
  if (std::error_code missing;
      !files.cache.empty() || std::filesystem::exists(cache_path, missing)) {
    ZKP_TRY(auto file, engine::Cache::map_file(cache_path));
    ZKP_TRY_FILE(const auto cache, cache_path, engine::Cache::read(std::move(file)));
    ZKP_CHECK(about_file(cache_path, cache.check_serves(job.timing)));
    ZKP_CHECK(about_file(cache_path, cache.use_for(*key)));
    cache.use_for(*program);
  }
  // With any timing, a process that makes many proofs unrolls its program.
  ZKP_CHECK(make_uniform_or_warn(*program, wasm.bytes(), files.wasm, Timing::uniform, job.stop));
  const double load_seconds = seconds_since(start);
  const auto time_of = [&](std::size_t i) -> base::Result<double> {
    const auto begin = std::chrono::steady_clock::now();
    ZKP_CHECK(about_file(files.inputs[i], prove_for_timing(*key, *program, inputs[i].text(),
                                                           files.reduce_inputs, job)));
    return seconds_since(begin);
  };
  // The first two proofs of a key precompute values for the later ones.
  ZKP_TRY(const double first_seconds, time_of(0));
  ZKP_CHECK(time_of(0));
  std::vector<SortedTimes> times(inputs.size());
  std::vector<std::size_t> order(inputs.size());
  std::iota(order.begin(), order.end(), 0);
  for (int run = 0; run < runs; ++run) {
    for (const std::size_t i : order) {
      ZKP_TRY(times[i].emplace_back(), time_of(i));
    }
    for (std::size_t i = 1; i < order.size(); ++i) {
      std::swap(order[i], order[static_cast<std::size_t>(job.random.next_u64() % (i + 1))]);
    }
  }
  cli::Json report = {{"timing", name_of(job.timing)},
                      {"load_seconds", load_seconds},
                      {"first_proof_seconds", first_seconds}};
  report.update(compare_times(std::move(times)));
  return report;
}

}  // namespace zkp::apps
