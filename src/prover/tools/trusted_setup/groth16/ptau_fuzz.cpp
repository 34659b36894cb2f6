#include "base/assert.h"
#include "base/os/test_append.h"
#include "base/random.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/systems/groth16/formats/zkey_layout.h"
#include "prover/systems/groth16/test_circuits.h"
#include "prover/tools/trusted_setup/groth16/first_key.h"

using namespace zkp;          // NOLINT: The entry point is outside the namespace.
using namespace zkp::prover;  // NOLINT

// Sets up a key for a small circuit from any .ptau. If that succeeds, the .zkey must parse.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const base::Bytes r1cs = circom::write_r1cs(systems::groth16::multiplication(2, 3).system);
  base::Bytes key;
  const base::Append append = base::append_to(key);
  base::SeededRandom random(1);
  const auto hash = tools::trusted_setup::write_first_key(
      {r1cs, {data, size}}, {.sums_bytes = 256, .tasks = {.terms = 4}}, append,
      {math::portable_kernels(), random});
  ZKP_ASSERT(!hash.ok() || systems::groth16::ZkeyLayout::parse(key).ok());
  return 0;
}
