#include "prover/math/kernels/kernels.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <string>

#include <fmt/format.h>

#include "base/os/process.h"
#include "base/os/x86_features.h"
#include "prover/math/field/field.h"
#include "prover/math/kernels/field_kernels.h"

#if defined(__wasm_relaxed_simd__)
#include <wasm_simd128.h>
#endif

namespace zkp::prover::math {
namespace {

using base::Error;
using base::ErrorCode;

struct BackendChoice {
  Kernels kernels;
  bool (*runs_on)(const CpuFeatures& cpu);
  const char* needs;  // The required CPU features, for the error message.
  // Returns whether the backend, on a CPU that supports it, is faster than those listed before it.
  bool (*is_fast_on)(const CpuFeatures& cpu) = [](const CpuFeatures&) { return true; };
};

// The backends are listed from slowest to fastest.
constexpr std::array kCandidates = {
    BackendChoice{
        {"portable", Backend::portable}, [](const CpuFeatures&) { return true; }, "nothing"},
#if defined(__aarch64__)
    BackendChoice{{"arm64", Backend::arm64},
                  [](const CpuFeatures& cpu) { return cpu.arm64; },
                  "the ARM64 instruction set"},
#elif defined(__x86_64__)
    BackendChoice{{"adx", Backend::adx},
                  [](const CpuFeatures& cpu) { return cpu.bmi2 && cpu.adx; },
                  "BMI2 and ADX"},
    BackendChoice{{"avx2fma", Backend::avx2fma},
                  [](const CpuFeatures& cpu) { return cpu.avx2fma; },
                  "AVX2 and FMA",
                  [](const CpuFeatures& cpu) { return cpu.fast_fma; }},
    BackendChoice{{"avx512f", Backend::avx512f},
                  [](const CpuFeatures& cpu) { return cpu.avx2fma && cpu.avx512f; },
                  "AVX2, FMA, and AVX-512 F and DQ"},
    BackendChoice{{"avx512ifma", Backend::avx512ifma},
                  [](const CpuFeatures& cpu) { return cpu.avx512ifma; },
                  "AVX-512 F, DQ, VBMI2 and IFMA",
                  [](const CpuFeatures& cpu) { return cpu.fast_ifma; }},
#elif defined(__wasm_relaxed_simd__)
    BackendChoice{
        {"relaxed", Backend::relaxed}, [](const CpuFeatures& cpu) { return cpu.fused; }, "FMA"},
#elif defined(__wasm__)
    BackendChoice{
        {"simd128", Backend::simd128}, [](const CpuFeatures&) { return true; }, "nothing"},
#endif
};

std::string names() {
  std::string text;
  for (const BackendChoice& candidate : kCandidates) {
    if (!text.empty()) text += ", ";
    text += candidate.kernels.name;
  }
  return text;
}

#if defined(__x86_64__)
// Returns whether `candidate` multiplies in less than 1.25 times the time of `baseline`. It may be
// slower because a proof with vectors converts less: where both take the same time, as on Skylake,
// such a proof is 1.3 times as fast. The shortest of many runs of about 1 us are compared, so other
// programs do not disturb the result.
bool multiplies_fast_enough(const kernels::FieldKernels<Fq>& candidate,
                            const kernels::FieldKernels<Fq>& baseline) {
  using Clock = std::chrono::steady_clock;
  std::array<Fq, 64> values;
  values.fill(Fq::one());
  const auto time = [&values](const kernels::FieldKernels<Fq>& kernels) {
    const Clock::time_point start = Clock::now();
    kernels.multiply(values.data(), values.data(), values.data(), values.size());
    return Clock::now() - start;
  };
  Clock::duration shortest = time(candidate);
  Clock::duration baseline_shortest = time(baseline);
  for (int i = 0; i < 50; ++i) {
    shortest = std::min(shortest, time(candidate));
    baseline_shortest = std::min(baseline_shortest, time(baseline));
  }
  return 4 * shortest < 5 * baseline_shortest;
}
#endif

#if defined(__wasm_relaxed_simd__)
// Tests the multiply-add with (2^27 + 1)^2 = 2^54 + 2^28 + 1, whose 1 is lost if the product is
// rounded. The standard lets an engine choose whether to fuse, but not change its choice.
bool is_fused() {
  const volatile double factor = 0x1p27 + 1;  // volatile prevents constant folding.
  const v128_t rest = wasm_f64x2_relaxed_madd(wasm_f64x2_splat(factor), wasm_f64x2_splat(factor),
                                              wasm_f64x2_splat(-0x1p54 - 0x1p28));
  return wasm_i64x2_all_true(wasm_f64x2_eq(rest, wasm_f64x2_splat(1)));
}
#endif

}  // namespace

CpuFeatures detect_cpu() {
#if defined(__x86_64__)
  const base::X86Features& x86 = base::x86_features();
  CpuFeatures cpu = {
      .bmi2 = x86.bmi2,
      .adx = x86.adx,
      .avx2fma = x86.avx2_and_fma,
      .avx512f = x86.avx512_f_and_dq,
      .avx512ifma = x86.avx512_ifma_and_vbmi2,
      .fast_ifma = true,
  };
#if defined(ZKP_EMULATES_IFMA)  // See avx512ifma/emulated/immintrin.h.
  cpu.avx512ifma = true;
  cpu.fast_ifma = false;
#endif
  cpu.fast_fma = cpu.avx2fma && multiplies_fast_enough(
                                    kernels::kAvx2FmaFq,
                                    cpu.bmi2 && cpu.adx ? kernels::kAdxFq : kernels::kPortableFq);
  return cpu;
#elif defined(__aarch64__)
  return {.arm64 = true};
#elif defined(__wasm_relaxed_simd__)
  return {.fused = is_fused()};
#else
  return {};
#endif
}

base::Result<const Kernels*> choose_kernels(const CpuFeatures& cpu,
                                            std::string_view override_name) {
  const Kernels* fastest = nullptr;
  for (const BackendChoice& candidate : kCandidates) {
    const bool runs = candidate.runs_on(cpu);
    if (runs && candidate.is_fast_on(cpu)) fastest = &candidate.kernels;
    if (override_name != candidate.kernels.name) continue;
    if (runs) return &candidate.kernels;
    return Error{ErrorCode::failed_precondition,
                 fmt::format("kernels '{}' need a CPU with {}; this one lacks it", override_name,
                             candidate.needs)};
  }
  if (override_name.empty()) return fastest;
  return Error{
      ErrorCode::invalid_argument,
      fmt::format("kernels: want {} or nothing (the fastest), got '{}'", names(), override_name)};
}

std::span<const KernelsChoice> all_kernels() {
  static const auto choices = [] {
    const CpuFeatures cpu = detect_cpu();
    std::array<KernelsChoice, kCandidates.size()> result{};
    for (std::size_t i = 0; i < result.size(); ++i) {
      result[i] = {&kCandidates[i].kernels, kCandidates[i].runs_on(cpu)};
    }
    return result;
  }();
  return choices;
}

const Kernels& portable_kernels() { return kCandidates[0].kernels; }

base::Result<const Kernels*> choose_kernels() {
  const std::string name = base::environment_variable("ZKP_KERNELS");
  static const CpuFeatures kCpu = detect_cpu();
  return choose_kernels(kCpu, name);
}

const Kernels& default_kernels() {
  static const Kernels& kernels = []() -> const Kernels& {
    const auto chosen = choose_kernels();
    return chosen.ok() ? **chosen : portable_kernels();
  }();
  return kernels;
}

}  // namespace zkp::prover::math
