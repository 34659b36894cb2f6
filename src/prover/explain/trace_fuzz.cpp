#include "base/assert.h"
#include "prover/explain/trace.h"

using namespace zkp;          // NOLINT: the entry point stands outside of it
using namespace zkp::prover;  // NOLINT

// Traces modules that may do anything.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const witness::Limits limits{
      .time = std::chrono::milliseconds(20), .memory_bytes = 4 << 20, .module_bytes = 1 << 20};
  const auto program = witness::Program::read({data, size}, limits);
  if (!program.ok()) return 0;
  for (const char* json :
       {R"({"a": [1, 2, 3, 4, 5, 6], "b": 7})", R"({"a": [1, 2, 3, 4, 5, 6], "b": 256})"}) {
    const auto traced = explain::trace(*program, witness::read_inputs_json(json).value(),
                                       {.finds_later_copies = true, .limits = limits});
    if (!traced.ok() || !traced->stop) continue;
    for (const explain::Label label : traced->origins.nearest_signals({traced->stop->origin})) {
      ZKP_ASSERT(traced->is_assigned(label));
    }
  }
  return 0;
}
