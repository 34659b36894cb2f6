#include "base/assert.h"
#include "prover/formats/ptau.h"
#include "prover/systems/groth16/ceremony/new_key.h"

using namespace zkp::prover;  // NOLINT: the entry point stands outside of it

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (const auto powers = formats::read_ptau({data, size}, 0)) {
    ZKP_ASSERT(powers->h.size() == 1 && powers->lagrange_tau_g2.size() == 1);
  }
  // initial_contributions() does not validate the points that it hashes.
  groth16::ProvingKey key;
  key.delta1 = curve::g1_generator();
  (void)groth16::initial_contributions(key, {data, size});
  return 0;
}
