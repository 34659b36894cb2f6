#pragma once

namespace zkp::base {

// The extensions of x86-64 that the CPU has, and whose registers the system saves.
struct X86Features {
  bool bmi2 = false, adx = false, avx2_and_fma = false;
  bool avx512_f_and_dq = false, avx512_ifma_and_vbmi2 = false;
};

// Returns none on other CPUs. __builtin_cpu_supports() would need a library that not every linker
// adds, such as that of Rust for musl.
const X86Features& x86_features();

}  // namespace zkp::base
