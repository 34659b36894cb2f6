#include "base/assert.h"
#include "prover/circom/constraints/constraint_system.h"
#include "prover/tools/explain/explain.h"
#include "prover/tools/explain/fit.h"
#include "prover/tools/explain/test_circuit.h"

using namespace zkp;          // NOLINT: the entry point stands outside of it
using namespace zkp::prover;  // NOLINT

// Parses the input as a .r1cs, and explains failures with each test circuit that matches it. The
// explanation of a witness must name its first unsatisfied constraint.
namespace {

void explain_witness_of(const circom::ConstraintSystem& system,
                        std::vector<circom::Symbol> symbols) {
  if (!tools::explain::fit_symbols(symbols, system).ok()) return;
  circom::Witness wires(system.wire_count);
  for (std::uint32_t i = 0; i < system.wire_count; ++i) wires.reveal_mutable()[i] = {1 + i % 3};
  const auto broken = circom::find_unsatisfied(system, wires);
  if (!broken.ok() || !*broken) return;
  const tools::explain::Explanation found = tools::explain::explain_witness(wires, symbols, system);
  ZKP_ASSERT(found.constraint && found.constraint->index == **broken);
  ZKP_ASSERT(tools::explain::to_json(found).is_object());
}

void explain_inputs_of(const circom::ConstraintSystem& system,
                       const tools::explain::TestCircuit& circuit) {
  std::vector<circom::Symbol> symbols = circuit.symbols;
  const circom::witness::Image& image = circuit.program.image();
  if (!tools::explain::fit_symbols(symbols, image).ok() ||
      !tools::explain::check_fit(system, image).ok())
    return;
  for (const char* json :
       {R"({"a": [1, 2, 3, 4, 5, 6], "b": 7})", R"({"a": [1, 2, 3, 4, 5, 6], "b": 256})"}) {
    const auto found = tools::explain::explain_inputs(
        circuit.program, circom::witness::read_inputs_json(json).value(), symbols, &system, {});
    if (found.ok()) ZKP_ASSERT(tools::explain::to_json(*found).is_object());
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const tools::explain::TestCircuit weigh("weigh.wasm", "weigh.sym", "weigh.r1cs");
  static const tools::explain::TestCircuit choose("choose-0.5.46.wasm", "choose.sym",
                                                  "choose.r1cs");
  const auto system = circom::read_r1cs({data, size});
  if (!system.ok()) return 0;
  for (const tools::explain::TestCircuit* circuit : {&weigh, &choose}) {
    explain_witness_of(*system, circuit->symbols);
    explain_inputs_of(*system, *circuit);
  }
  return 0;
}
