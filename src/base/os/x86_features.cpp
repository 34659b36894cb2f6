#include "base/os/x86_features.h"

#if defined(__x86_64__)
#include <cpuid.h>
#endif
#if defined(__APPLE__)
#include <cstdlib>

#include <sys/utsname.h>
#endif

namespace zkp::base {
namespace {

#if defined(__x86_64__)
// Returns the kinds of registers that the system saves, as the bits of XCR0.
unsigned saved_registers() {
  unsigned low = 0, high = 0;
  __asm__ volatile("xgetbv" : "=a"(low), "=d"(high) : "c"(0));
#if defined(__APPLE__)
  // macOS enables AVX-512 for a thread at its first use. Before version 13, which is Darwin 22,
  // a signal could change the mask registers (issue 49233 of Go).
  utsname system{};
  if (::uname(&system) == 0 && std::strtol(system.release, nullptr, 10) >= 22) low |= 0xe0;
#endif
  return low;
}

// Intel's Software Developer's Manual, volume 1, sections 14.3 and 15.2.
X86Features read_features() {
  const auto has = [](unsigned bits, unsigned wanted) { return (bits & wanted) == wanted; };
  unsigned unused = 0, basic = 0, first = 0, second = 0;
  __get_cpuid(1, &unused, &unused, &basic, &unused);
  __get_cpuid_count(7, 0, &unused, &first, &second, &unused);
  const unsigned saved = has(basic, bit_OSXSAVE) ? saved_registers() : 0;
  const bool avx = has(saved, 0x06) && has(basic, bit_AVX);
  const bool avx512 = avx && has(saved, 0xe0) && has(first, bit_AVX512F | bit_AVX512DQ);
  return {.bmi2 = has(first, bit_BMI2),
          .adx = has(first, bit_ADX),
          .avx2_and_fma = avx && has(first, bit_AVX2) && has(basic, bit_FMA),
          .avx512_f_and_dq = avx512,
          .avx512_ifma_and_vbmi2 =
              avx512 && has(first, bit_AVX512IFMA) && has(second, bit_AVX512VBMI2)};
}
#else
X86Features read_features() { return {}; }
#endif

}  // namespace

const X86Features& x86_features() {
  static const X86Features kFeatures = read_features();
  return kFeatures;
}

}  // namespace zkp::base
