#pragma once

#include <span>
#include <string_view>

#include "base/result.h"
#include "prover/backend/addition_kernels.h"
#include "prover/backend/field_kernels.h"
#include "prover/backend/ntt_kernels.h"
#include "prover/backend/pairing_kernels.h"
#include "prover/field/field.h"

namespace zkp::prover::backend {

// A backend: everything in the prover whose implementation depends on the CPU.
// The program chooses one when it starts, and passes it to every function that needs it. All
// backends give the same bits.
// If a pointer is null, `curve` and `poly` use their general algorithm, which calls `fr` and `fq`.
struct Kernels {
  const char* name;
  const FieldKernels<field::Fr>& fr;
  const FieldKernels<field::Fq>& fq;
  const AdditionKernel<4>* g1_addition = nullptr;  // for MSM and other scalar multiplications
  const AdditionKernel<8>* g2_addition = nullptr;
  const NttKernel* ntt = nullptr;
  const PairingKernel* pairing = nullptr;
};

template <class Field>
const FieldKernels<Field>& kernels_for(const Kernels& kernels) {
  if constexpr (std::is_same_v<Field, field::Fr>) {
    return kernels.fr;
  } else {
    return kernels.fq;
  }
}

struct CpuFeatures {
  bool arm64 = false;
  bool bmi2 = false;
  bool adx = false;
  bool avx2fma = false;     // AVX2 and FMA
  bool fast_fma = false;    // proofs are faster with AVX2 and FMA than without
  bool avx512ifma = false;  // and AVX-512 F, DQ and VBMI2
  bool fast_ifma = false;   // not emulated, which only builds for tests do
  bool fused = false;       // the multiply-add of WebAssembly's relaxed SIMD rounds only once
};
// By CPUID, but fast_fma is measured, because CPUID does not say how wide the multipliers are. That
// takes up to 0.2 ms.
CpuFeatures detect_cpu();

// The fastest backend that runs on `cpu`, or the one called `override_name` unless that is empty.
// Errors: invalid_argument if there is no such name, failed_precondition if `cpu` cannot run it.
base::Result<const Kernels*> choose_kernels(const CpuFeatures& cpu, std::string_view override_name);
// The same for this CPU and the variable ZKP_KERNELS.
base::Result<const Kernels*> choose_kernels();

// All backends, the slowest first. For tests.
struct KernelsChoice {
  const Kernels* kernels;
  bool runs;  // on this CPU
};
std::span<const KernelsChoice> all_kernels();

// For any CPU. The other backends are tested against it.
const Kernels& portable_kernels();

}  // namespace zkp::prover::backend
