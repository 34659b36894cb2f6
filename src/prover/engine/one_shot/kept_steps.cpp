#include "prover/engine/one_shot/kept_steps.h"

#include <algorithm>

#include "base/hex.h"
#include "prover/engine/systems.h"
#include "prover/math/parallel/threads.h"

namespace zkp::prover::engine {
namespace {

std::string name_of_steps(const circom::Digest& digest, base::ByteView program) {
  return base::to_hex(digest) + "-" + std::to_string(program.size()) + ".steps";
}

// A file has the steps and then the whole program. Somebody could make another program with the same
// digest, and comparing the bytes is faster than a cryptographic hash.
base::SharedBytes find_steps(const UserCache& cache, const std::string& name,
                             base::ByteView program) {
  auto kept = cache.find(name);
  if (!kept || kept->bytes.size() <= program.size() ||
      !std::ranges::equal(kept->bytes.last(program.size()), program))
    return {};
  kept->bytes = kept->bytes.first(kept->bytes.size() - program.size());
  return *std::move(kept);
}

}  // namespace

base::Result<std::unique_ptr<const WitnessProgram>> read_program_once(
    base::ByteView file, WitnessProgram::Options options, const std::optional<UserCache>& cache) {
  if (!cache || base::as_text(file).starts_with(std::string_view("\0asm", 4)))
    return read_program(file, options);
  const std::string name =
      name_of_steps(math::parallel::run_on(1, [file] { return circom::digest_of(file); }), file);
  const base::SharedBytes kept = find_steps(*cache, name, file);
  options.steps_of_graph = kept.bytes;
  ZKP_TRY(auto graph, read_program(file, options));
  if (kept.bytes.empty()) cache->store(name, {graph->export_own_steps(), file});
  return graph;
}

base::Status make_uniform_once(const WitnessProgram& program, base::ByteView wasm,
                               const std::optional<UserCache>& cache, const std::stop_token& stop) {
  if (!cache || program.mode() != WitnessProgram::Mode::interpreted)
    return program.make_uniform(stop);
  const std::string name = name_of_steps(program.digest(), wasm);
  if (program.import_own_steps(find_steps(*cache, name, wasm).bytes))
    return program.make_uniform(stop);
  base::Status made = program.make_uniform(stop);
  if (const base::Bytes steps = program.export_own_steps(); !steps.empty())
    cache->store(name, {steps, wasm});
  return made;
}

}  // namespace zkp::prover::engine
