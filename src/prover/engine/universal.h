#pragma once

#include "prover/systems/fflonk/fflonk.h"
#include "prover/systems/plonk/plonk.h"

namespace zkp::prover::engine {

// The same system if it is PLONK or FFLONK, and null otherwise. The build for WebAssembly has no dynamic_cast.
inline const plonkish::System* as_universal(const ProofSystem& system) {
  for (const plonkish::System* universal : {&plonk::proof_system(), &fflonk::proof_system()}) {
    if (universal == &system) return universal;
  }
  return nullptr;
}

}  // namespace zkp::prover::engine
