#include <algorithm>

#include "base/assert.h"
#include "prover/circom/witness/graphs/graph_file.h"

using namespace zkp::prover;  // NOLINT: The entry point is outside the namespace.

// Runs any witness graph. Its uniform steps must give the same witness as its fastest.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using circom::witness::GraphFile;
  if (!GraphFile::recognizes({data, size})) return 0;
  const auto graph = GraphFile::read({data, size}, {.memory_bytes = 4 << 20});
  if (!graph.ok()) return 0;
  for (const char* json :
       {R"({"a": -5, "b": 3})", R"({"x": 0, "y": 7})", R"({"x": 4})", R"({"path": [1, 2]})"}) {
    const auto inputs = circom::witness::read_inputs_json(json).value();
    const auto fastest = graph->calculate(inputs, false);
    if (!fastest.ok()) continue;
    ZKP_ASSERT(std::ranges::equal(fastest->reveal(), graph->calculate(inputs, true)->reveal()));
  }
  return 0;
}
