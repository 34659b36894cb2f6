// This file compiles the batched affine additions for AVX2 and FMA.

#if defined(__x86_64__)

#include "prover/backend/addition_lanes.h"

namespace zkp::prover::backend::inline ZKP_CURVE {

const AdditionKernel<kFqWords> kAvx2FmaG1Addition = kAdditionKernel<G1Group>;
const AdditionKernel<kFq2Words> kAvx2FmaG2Addition = kAdditionKernel<G2Group>;

}  // namespace zkp::prover::backend::inline ZKP_CURVE

#endif
