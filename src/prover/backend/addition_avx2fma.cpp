// This file compiles the batched affine additions for AVX2 and FMA. They use signed limbs if Fq
// allows that.

#if defined(__x86_64__)

#include "prover/backend/signed_addition.h"

namespace zkp::prover::backend::inline ZKP_CURVE {

const AdditionKernel<kFqWords> kAvx2FmaG1Addition =
    kFitsSignedLimbs ? kSignedAdditionKernel<1> : kAdditionKernel<G1Group>;
const AdditionKernel<kFq2Words> kAvx2FmaG2Addition =
    kFitsSignedLimbs ? kSignedAdditionKernel<2> : kAdditionKernel<G2Group>;

}  // namespace zkp::prover::backend::inline ZKP_CURVE

#endif
