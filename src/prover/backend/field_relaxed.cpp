// This file compiles FieldKernels for the FMA of WebAssembly's relaxed SIMD.

#if defined(__wasm_relaxed_simd__)

#include "prover/backend/field_lanes.h"

namespace zkp::prover::backend {

const FieldKernels<field::Fr> kRelaxedFr = Operations<field::Fr, this_curve::FrParams>::kTable;
const FieldKernels<field::Fq> kRelaxedFq = Operations<field::Fq, this_curve::FqParams>::kTable;

}  // namespace zkp::prover::backend

#endif
