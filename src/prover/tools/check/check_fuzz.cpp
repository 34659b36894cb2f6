#include "base/assert.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/math/kernels/kernels.h"
#include "prover/tools/check/check.h"

// Checks any .r1cs. Each witness of a finding must satisfy it.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace prover = zkp::prover;
  const auto system = prover::circom::read_r1cs({data, size});
  if (!system.ok() || std::max(system->wire_count, system->private_input_count) > 4096) return 0;
  zkp::base::SeededRandom random(1);
  const auto report = prover::tools::check::check_circuit(
      {.r1cs = {data, size}}, {prover::math::portable_kernels(), random});
  if (!report.ok()) return 0;
  for (const auto& finding : report->findings) {
    for (const auto& witness : finding.witnesses)
      ZKP_ASSERT(check_satisfied(*system, witness).ok());
  }
  return 0;
}
