#pragma once

#include <atomic>
#include <vector>

#include <gtest/gtest.h>

#include "prover/math/field/secrets.h"
#include "prover/math/kernels/kernels.h"
#include "prover/math/msm/uniform/uniform_msm.h"

#if __has_include(<valgrind/memcheck.h>)
#include <valgrind/memcheck.h>
#else
#define RUNNING_ON_VALGRIND 0
#define VALGRIND_COUNT_ERRORS 0U
#define VALGRIND_MAKE_MEM_UNDEFINED(bytes, size) static_cast<void>(bytes)
#define VALGRIND_MAKE_MEM_DEFINED(bytes, size) static_cast<void>(bytes)
#define VALGRIND_GET_VBITS(bytes, bits, size) static_cast<void>(bytes)
#endif

// Valgrind's Memcheck reports each branch and each address that depends on uninitialized memory.
// These tests mark all random bytes as such, and run the libraries that the programs link:
//   scripts/ci unit release --only prover/tools/constant_time
// Without Valgrind, they only check the results.
namespace zkp::prover::tools::constant_time {

namespace math = prover::math;

inline bool has_valgrind() { return RUNNING_ON_VALGRIND != 0; }
inline unsigned all_reports() { return VALGRIND_COUNT_ERRORS; }

template <class T>
void mark_secret(std::span<T> values) {
  VALGRIND_MAKE_MEM_UNDEFINED(values.data(), values.size_bytes());
}

inline constexpr std::uint64_t kSeed = 81;

// Gives the bytes of SeededRandom(kSeed), marked as secret. The masks of MSMs are not marked: they
// are only secret from a clock, since the bucket method makes addresses of the masked scalars.
class SecretRandom final : public base::Random {
 public:
  void fill(std::span<std::uint8_t> out) override {
    source_.fill(out);
    if (out.size() != math::kMaskSeedBytes) mark_secret(out);
  }

 private:
  base::SeededRandom source_{kSeed};
};

// Counts what happens during its lifetime. Only one may exist at a time.
class Watch {
 public:
  Watch() {
    published_bytes_ = 0;
    math::on_declassify = [](void* bytes, std::size_t size_bytes) { publish(bytes, size_bytes); };
  }

  static void publish(const void* bytes, std::size_t size_bytes) {
    std::vector<std::uint8_t> secret_bits(size_bytes);
    VALGRIND_GET_VBITS(bytes, secret_bits.data(), size_bytes);
    if (secret_bits != std::vector<std::uint8_t>(size_bytes)) published_bytes_ += size_bytes;
    VALGRIND_MAKE_MEM_DEFINED(bytes, size_bytes);
  }

  [[nodiscard]] unsigned reports() const { return all_reports() - reports_before_; }

  // Also checks that the marks have reached results of this size, and were not lost on their way.
  void expect_no_leak(std::size_t result_bytes) const {
    EXPECT_EQ(reports(), 0U);
    if (has_valgrind()) {
      EXPECT_GE(published_bytes_, result_bytes);
    }
  }

 private:
  static inline std::atomic<std::size_t> published_bytes_ = 0;
  unsigned reports_before_ = all_reports();
};

// Returns the backends whose additions of points run here. Valgrind executes ADX although its CPUID
// denies that. It has no AVX-512.
inline std::vector<const math::Kernels*> backends() {
  const bool has_hidden_adx = has_valgrind() && math::detect_cpu().bmi2;
  std::vector<const math::Kernels*> list;
  for (const auto& [kernels, runs] : math::all_kernels()) {
    if (runs || (has_hidden_adx && kernels->backend == math::Backend::adx)) list.push_back(kernels);
  }
  return list;
}

// Returns those whose other kernels run too. The ones of avx2fma round toward zero, and Valgrind
// always rounds to the nearest.
inline std::vector<const math::Kernels*> whole_backends() {
  auto list = backends();
  std::erase_if(list,
                [](const auto* kernels) { return kernels->backend == math::Backend::avx2fma; });
  return list;
}

}  // namespace zkp::prover::tools::constant_time
