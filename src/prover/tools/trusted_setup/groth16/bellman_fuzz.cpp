#include "base/os/test_append.h"
#include "base/random.h"
#include "prover/math/kernels/kernels.h"
#include "prover/tools/trusted_setup/groth16/bellman.h"

using namespace zkp;  // NOLINT: The entry point is outside the namespace.

// Contributes to any parameters in bellman's format. The result must parse again.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using prover::tools::trusted_setup::BellmanLayout;
  const auto parameters = BellmanLayout::parse({data, size});
  if (!parameters) return 0;
  base::Bytes response;
  const base::Append append = base::append_to(response);
  base::SeededRandom random(1);
  auto generator = prover::tools::trusted_setup::generator_of(random, "");
  if (contribute_to_bellman(*parameters, generator, append,
                            {prover::math::portable_kernels(), random})) {
    ZKP_ASSERT(BellmanLayout::parse(response)->contributions.list.size() ==
               parameters->contributions.list.size() + 1);
  }
  return 0;
}
