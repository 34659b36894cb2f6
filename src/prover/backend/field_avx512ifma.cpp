// This file compiles FieldKernels for AVX-512 IFMA.

#if defined(__x86_64__)

#include "prover/backend/field_lanes.h"

namespace zkp::prover::backend {

const FieldKernels<field::Fr> kAvx512IfmaFr = Operations<field::Fr, this_curve::FrParams>::kTable;
const FieldKernels<field::Fq> kAvx512IfmaFq = Operations<field::Fq, this_curve::FqParams>::kTable;

}  // namespace zkp::prover::backend

#endif
