#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "base/result.h"

// Chooses the backend, which is the implementation of the arithmetic for one instruction set.
namespace zkp::prover::backend {

enum class Backend : std::uint8_t { portable, arm64, adx, avx2fma, avx512ifma, relaxed, simd128 };

// Stands for the kernels of one backend, on all curves; tables.h finds their functions. A program
// chooses them when it starts, and passes them to every function that needs them. All backends give
// the same results.
struct Kernels {
  const char* name;
  Backend backend;
};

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
