#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "base/result.h"

// These functions choose the backend: the implementation of the arithmetic for one instruction set.
namespace zkp::prover::math {

enum class Backend : std::uint8_t {
  portable,
  arm64,
  adx,
  avx2fma,
  avx512f,
  avx512ifma,
  relaxed,
  simd128
};

// Identifies the kernels of one backend, for any curve; tables.h maps it to their functions. A
// program chooses the kernels at startup and passes them to every function that needs them. All
// backends give the same results.
struct Kernels {
  const char* name;
  Backend backend;
};

struct CpuFeatures {
  bool arm64 = false;
  bool bmi2 = false;
  bool adx = false;
  bool avx2fma = false;
  bool fast_fma = false;    // Proofs are faster with AVX2 and FMA than without.
  bool avx512f = false;     // The CPU has AVX-512 F and DQ.
  bool avx512ifma = false;  // The CPU has AVX-512 F, DQ, VBMI2 and IFMA.
  bool fast_ifma = false;   // IFMA is not emulated, as it is in some test builds.
  bool fused = false;       // The multiply-add of WebAssembly's relaxed SIMD rounds only once.
};
// Reads the features from CPUID. That does not tell how wide the multipliers are, so fast_fma is
// measured, which takes up to 0.2 ms.
CpuFeatures detect_cpu();

// Returns the backend called `override_name`, or the fastest one for `cpu` if the name is empty.
// Returns invalid_argument for an unknown name, and failed_precondition if `cpu` cannot run it.
base::Result<const Kernels*> choose_kernels(const CpuFeatures& cpu, std::string_view override_name);
// Chooses for this CPU, with the environment variable ZKP_KERNELS as the override.
base::Result<const Kernels*> choose_kernels();
// Returns that choice, for work that has no job. If ZKP_KERNELS is wrong, it is the portable one.
const Kernels& default_kernels();

// all_kernels() lists all backends for tests, slowest first.
struct KernelsChoice {
  const Kernels* kernels;
  bool runs;  // This CPU supports the backend.
};
std::span<const KernelsChoice> all_kernels();

// Returns the backend that runs on any CPU. The other backends are tested against it.
const Kernels& portable_kernels();

}  // namespace zkp::prover::math
