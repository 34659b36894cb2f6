// This function has a file of its own, because each module for WebAssembly replaces it
// (bindings/wasm/only_curve.cpp).
#include "prover/chains/encoder.h"
#include "prover/curves/all_curves.h"

namespace zkp::prover::chains {

const Encoder& encoder_for(const Curve& curve) { return implementation_for<Encoder>(curve); }

}  // namespace zkp::prover::chains
