#pragma once

#include "base/os/test_append.h"
#include "prover/systems/groth16/test_circuits.h"
#include "prover/systems/groth16/test_powers.h"

// The public inputs of the tests, for either curve.
namespace zkp::prover::tools::constant_time {

namespace groth16 = prover::systems::groth16;

inline const groth16::Instance& circuit() {
  static const groth16::Instance kInstance = groth16::multiplication(6, 7);
  return kInstance;
}

inline base::Bytes known_powers(std::uint32_t power, bool with_lagrange_bases) {
  base::Bytes file;
  ZKP_ASSERT(groth16::KnownPowers(groth16::random_trapdoor(1).reveal(), groth16::kernels(),
                                  base::append_to(file))
                 .write(power, with_lagrange_bases)
                 .ok());
  return file;
}

}  // namespace zkp::prover::tools::constant_time
