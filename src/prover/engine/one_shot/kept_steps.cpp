#include "prover/engine/one_shot/kept_steps.h"

#include <algorithm>

#include "base/hex.h"

namespace zkp::prover::engine {

// A file has the steps and then the whole program. Somebody could make another program with the same
// digest, and comparing the bytes is faster than a cryptographic hash.
base::Status make_uniform_once(const WitnessProgram& program, base::ByteView wasm,
                               const std::optional<UserCache>& cache, const std::stop_token& stop) {
  if (!cache || program.mode() != WitnessProgram::Mode::interpreted)
    return program.make_uniform(stop);
  const std::string name =
      base::to_hex(program.digest()) + "-" + std::to_string(wasm.size()) + ".steps";
  if (const auto kept = cache->find(name); kept && kept->bytes.size() > wasm.size()) {
    const base::ByteView steps = kept->bytes.first(kept->bytes.size() - wasm.size());
    if (std::ranges::equal(kept->bytes.last(wasm.size()), wasm) && program.import_own_steps(steps))
      return program.make_uniform(stop);
  }
  base::Status made = program.make_uniform(stop);
  if (const base::Bytes steps = program.export_own_steps(); !steps.empty())
    cache->store(name, {steps, wasm});
  return made;
}

}  // namespace zkp::prover::engine
