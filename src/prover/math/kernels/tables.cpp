#include "prover/math/kernels/tables.h"

#include <utility>

#include "base/os/x86_features.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

constexpr std::pair<Backend, KernelTables> kTablesOfBackends[] = {
    {Backend::portable, {kernels::kPortableFr, kernels::kPortableFq}},
#if defined(__aarch64__)
    {Backend::arm64, {kernels::kArm64Fr, kernels::kArm64Fq}},
#elif defined(__x86_64__)
    {Backend::adx, {kernels::kAdxFr, kernels::kAdxFq}},
    {Backend::avx2fma,
     {kernels::kAvx2FmaFr, kernels::kAvx2FmaFq, &kernels::kAvx2FmaG1Addition,
      &kernels::kAvx2FmaG2Addition, &kernels::kAvx2FmaNtt}},
    {Backend::avx512f,
     {kernels::kAvx2FmaFr, kernels::kAvx2FmaFq, &kernels::kAvx512FG1Addition,
      &kernels::kAvx512FG2Addition, &kernels::kAvx512FNtt}},
    {Backend::avx512ifma,
     {kernels::kAvx512IfmaFr, kernels::kAvx512IfmaFq, &kernels::kAvx512IfmaG1Addition,
      &kernels::kAvx512IfmaG2Addition, &kernels::kAvx512IfmaNtt, &kernels::kAvx512IfmaPairing}},
#elif defined(__wasm_relaxed_simd__)
    {Backend::relaxed,
     {kernels::kRelaxedFr, kernels::kRelaxedFq, &kernels::kRelaxedG1Addition,
      &kernels::kRelaxedG2Addition, &kernels::kRelaxedNtt}},
#elif defined(__wasm__)
    {Backend::simd128,
     {kernels::kSimd128Fr, kernels::kSimd128Fq, &kernels::kSimd128G1Addition,
      &kernels::kSimd128G2Addition}},
#endif
};

}  // namespace

const KernelTables& tables_of(const Kernels& kernels) {
  for (const auto& [backend, tables] : kTablesOfBackends) {
    if (backend == kernels.backend) return tables;
  }
  return kTablesOfBackends[0].second;
}

const kernels::FieldKernels<Fr>* kernels_for_single_scalars(
    [[maybe_unused]] const Kernels& kernels) {
#if defined(__x86_64__)
  // The first CPUs with AVX2 have no ADX.
  if (kernels.backend != Backend::portable && base::x86_features().bmi2 && base::x86_features().adx)
    return &kernels::kAdxFr;
#endif
  return nullptr;
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
