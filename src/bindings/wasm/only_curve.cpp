// Replaces prover/engine/curves.cpp and prover/tools/chains/encoder_for.cpp, so that a module
// contains the code of only one curve.
#include "prover/engine/all_curves.h"
#include "prover/engine/systems.h"
#include "prover/engine/this_curve.h"
#include "prover/tools/chains/encoder.h"

namespace zkp::prover {

std::span<const engine::Curve* const> engine::curves() {
  static const Curve* const only = &this_curve();
  return {&only, 1};
}

const tools::chains::Encoder& tools::chains::encoder_for(const engine::Curve& /*curve*/) {
  return engine::implementation<Encoder, engine::CurveId::ZKP_CURVE>();
}

}  // namespace zkp::prover
