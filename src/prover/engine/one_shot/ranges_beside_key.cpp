#include "prover/engine/one_shot/ranges_beside_key.h"

#include <algorithm>

#include "base/os/file.h"
#include "base/os/resources.h"
#include "prover/engine/one_shot/kept_steps.h"
#include "prover/engine/prove.h"
#include "prover/math/parallel/threads.h"

namespace zkp::prover::engine {
namespace {

namespace fs = std::filesystem;

// Returns the few files with this extension whose names begin most like that of the key.
std::vector<fs::path> candidates(const fs::path& key_path, std::string_view extension) {
  constexpr std::size_t kMaxListed = 1000, kMaxTried = 3;
  const std::string key_name = key_path.filename().string();
  std::vector<std::pair<std::ptrdiff_t, fs::path>> found;
  std::error_code error;
  fs::directory_iterator each(key_path.parent_path() / ".", error);
  for (std::size_t i = 0; i < kMaxListed && !error && each != fs::directory_iterator();
       ++i, each.increment(error)) {
    fs::path path = each->path();
    const std::string name = path.filename().string();
    if (name.ends_with("_js")) path /= name.substr(0, name.rfind('_')) + ".wasm";
    if (std::error_code missing;
        path.extension() != extension || !fs::is_regular_file(path, missing))
      continue;
    found.emplace_back(name.begin() - std::ranges::mismatch(name, key_name).in1, std::move(path));
  }
  std::ranges::sort(found);
  std::vector<fs::path> paths;
  for (auto& [unlikeness, path] : found) {
    if (paths.size() < kMaxTried) paths.push_back(std::move(path));
  }
  return paths;
}

// A small key gains little from ranges, so its program may not take long to show them. Usual
// programs need less than a quarter of these limits.
WitnessProgram::Options limits_for(const systems::LoadedKey& key, std::uint64_t memory_bytes) {
  const std::uint64_t wires = key.wire_count() + std::uint64_t{2000};
  return {.limits = {.time = std::chrono::milliseconds(wires / 50)},
          .max_unrolling_bytes = std::min(memory_bytes, 6000 * wires)};
}

}  // namespace

std::vector<fs::path> files_beside_key(const fs::path& key_path) {
  std::vector<fs::path> files = candidates(key_path, ".wasm");
  std::ranges::move(candidates(key_path, ".r1cs"), std::back_inserter(files));
  return files;
}

std::shared_ptr<const WireRanges> ranges_of_files(std::span<const fs::path> files,
                                                  const systems::LoadedKey& key,
                                                  const std::optional<UserCache>& cache,
                                                  const Job& job) {
  const std::uint64_t memory_bytes = base::usable_resources().memory_bytes / 4;
  for (const fs::path& path : files) {
    const auto file = base::MappedFile::open(path);
    if (!file.ok()) continue;
    if (path.extension() == ".wasm") {
      const auto program = read_program(file->bytes(), limits_for(key, memory_bytes));
      if (!program.ok() || !check_one_circuit(key, **program).ok()) continue;
      (void)make_uniform_once(**program, file->bytes(), cache, job.stop);
      if (auto ranges = (*program)->ranges()) return ranges;
    } else if (cache && cache->is_writable() &&
               3 * std::uint64_t{file->bytes().size()} <= memory_bytes) {
      auto ranges = math::parallel::run_on(
          job.threads, [&] { return key.ranges_of_constraints(file->bytes(), job); });
      if (ranges.ok()) return std::make_shared<const WireRanges>(*std::move(ranges));
    }
  }
  return nullptr;
}

}  // namespace zkp::prover::engine
