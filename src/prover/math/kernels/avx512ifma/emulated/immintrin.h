#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>

// Test builds compile the AVX-512 IFMA kernels with this file in place of the compiler's
// <immintrin.h>, so that the kernels run on any CPU. It defines the intrinsics that they use, with
// the names and results of Intel's Intrinsics Guide. All but the multiplications are inlined.

#define ZKP_EMULATED [[gnu::always_inline, maybe_unused]] static inline

using __m512i = std::uint64_t __attribute__((vector_size(64)));
using __m256i = std::uint64_t __attribute__((vector_size(32)));
using __m128i = std::uint64_t __attribute__((vector_size(16)));
using __mmask8 = std::uint8_t;

// Returns a vector with lane(i) in each lane i.
template <class Lane>
ZKP_EMULATED __m512i lanes_of(const Lane& lane) {
  __m512i result{};
  for (std::size_t i = 0; i < 8; ++i) result[i] = lane(i);
  return result;
}
// Returns a mask whose bit i is is_set(i).
template <class Predicate>
ZKP_EMULATED __mmask8 mask_of(const Predicate& is_set) {
  unsigned mask = 0;
  for (std::size_t i = 0; i < 8; ++i) mask |= static_cast<unsigned>(is_set(i)) << i;
  return static_cast<__mmask8>(mask);
}

// Constants and memory
ZKP_EMULATED __m512i _mm512_setzero_si512() { return __m512i{}; }
ZKP_EMULATED __m512i _mm512_set1_epi64(long long value) {
  return __m512i{} + static_cast<std::uint64_t>(value);
}
ZKP_EMULATED __m512i _mm512_setr_epi64(long long l0, long long l1, long long l2, long long l3,
                                       long long l4, long long l5, long long l6, long long l7) {
  const long long value[8] = {l0, l1, l2, l3, l4, l5, l6, l7};
  return lanes_of([&](std::size_t i) { return static_cast<std::uint64_t>(value[i]); });
}
ZKP_EMULATED __m512i _mm512_loadu_si512(const void* from) {
  __m512i value;
  std::memcpy(&value, from, sizeof value);
  return value;
}
ZKP_EMULATED void _mm512_storeu_si512(void* to, __m512i value) {
  std::memcpy(to, &value, sizeof value);
}
ZKP_EMULATED __m256i _mm256_loadu_si256(const void* from) {
  __m256i value;
  std::memcpy(&value, from, sizeof value);
  return value;
}
ZKP_EMULATED void _mm256_storeu_si256(void* to, __m256i value) {
  std::memcpy(to, &value, sizeof value);
}
ZKP_EMULATED __m128i _mm_loadu_si128(const void* from) {
  __m128i value;
  std::memcpy(&value, from, sizeof value);
  return value;
}
ZKP_EMULATED void _mm_storeu_si128(void* to, __m128i value) {
  std::memcpy(to, &value, sizeof value);
}
ZKP_EMULATED __m512i _mm512_zextsi256_si512(__m256i a) { return __m512i{a[0], a[1], a[2], a[3]}; }
ZKP_EMULATED __m256i _mm512_castsi512_si256(__m512i a) { return __m256i{a[0], a[1], a[2], a[3]}; }
ZKP_EMULATED __m512i _mm512_inserti64x2(__m512i a, __m128i pair, std::size_t place) {
  return lanes_of([&](std::size_t i) { return i / 2 == place ? pair[i % 2] : a[i]; });
}
ZKP_EMULATED __m128i _mm512_extracti64x2_epi64(__m512i a, std::size_t place) {
  return __m128i{a[2 * place], a[2 * place + 1]};
}
ZKP_EMULATED __m512i _mm512_load_si512(const void* from) {
  return *static_cast<const __m512i*>(from);
}
ZKP_EMULATED void _mm512_store_si512(void* to, __m512i value) {
  *static_cast<__m512i*>(to) = value;
}
ZKP_EMULATED __m512i _mm512_i64gather_epi64(__m512i index, const void* from, int scale) {
  return lanes_of([&](std::size_t i) {
    std::uint64_t word;
    std::memcpy(&word,
                static_cast<const char*>(from) + static_cast<std::ptrdiff_t>(index[i]) * scale,
                sizeof word);
    return word;
  });
}
ZKP_EMULATED void _mm512_i64scatter_epi64(void* to, __m512i index, __m512i value, int scale) {
  for (std::size_t i = 0; i < 8; ++i) {
    const std::uint64_t word = value[i];
    std::memcpy(static_cast<char*>(to) + static_cast<std::ptrdiff_t>(index[i]) * scale, &word,
                sizeof word);
  }
}
ZKP_EMULATED __m128i _mm_loadl_epi64(const __m128i* from) {
  std::uint64_t word;
  std::memcpy(&word, from, sizeof word);
  return __m128i{word, 0};
}
ZKP_EMULATED __m128i _mm512_castsi512_si128(__m512i a) { return __m128i{a[0], a[1]}; }
ZKP_EMULATED long long _mm_cvtsi128_si64(__m128i a) { return static_cast<long long>(a[0]); }

// Arithmetic
ZKP_EMULATED __m512i _mm512_add_epi64(__m512i a, __m512i b) { return a + b; }
ZKP_EMULATED __m512i _mm512_sub_epi64(__m512i a, __m512i b) { return a - b; }
ZKP_EMULATED __m512i _mm512_and_si512(__m512i a, __m512i b) { return a & b; }
ZKP_EMULATED __m512i _mm512_or_si512(__m512i a, __m512i b) { return a | b; }
ZKP_EMULATED __m512i _mm512_slli_epi64(__m512i a, unsigned bits) { return a << bits; }
ZKP_EMULATED __m512i _mm512_srli_epi64(__m512i a, unsigned bits) { return a >> bits; }
ZKP_EMULATED __m512i _mm512_srai_epi64(__m512i a, unsigned bits) {
  return lanes_of([&](std::size_t i) {
    return static_cast<std::uint64_t>(static_cast<std::int64_t>(a[i]) >> bits);
  });
}
// REQUIRES: 0 < bits < 64.
ZKP_EMULATED __m512i _mm512_shrdi_epi64(__m512i low, __m512i high, unsigned bits) {
  return low >> bits | high << (64 - bits);
}
constexpr std::uint64_t kLower52Bits = (std::uint64_t{1} << 52) - 1;
// The multiplications are called most often. AddressSanitizer has nothing to check in them.
#define ZKP_EMULATED_CALL [[gnu::noinline, gnu::no_sanitize_address, maybe_unused]] static
ZKP_EMULATED_CALL __m512i _mm512_madd52lo_epu64(__m512i sum, __m512i a, __m512i b) {
#pragma GCC unroll 8
  for (std::size_t i = 0; i < 8; ++i) sum[i] += a[i] * b[i] & kLower52Bits;
  return sum;
}
ZKP_EMULATED_CALL __m512i _mm512_madd52hi_epu64(__m512i sum, __m512i a, __m512i b) {
  __extension__ using Wide = unsigned __int128;
#pragma GCC unroll 8
  for (std::size_t i = 0; i < 8; ++i) {
    sum[i] += static_cast<std::uint64_t>(Wide{a[i] & kLower52Bits} * (b[i] & kLower52Bits) >> 52);
  }
  return sum;
}

// Masks
ZKP_EMULATED __mmask8 _kand_mask8(__mmask8 a, __mmask8 b) { return a & b; }
ZKP_EMULATED __mmask8 _kor_mask8(__mmask8 a, __mmask8 b) { return a | b; }
ZKP_EMULATED __mmask8 _knot_mask8(__mmask8 a) { return static_cast<__mmask8>(~a); }
ZKP_EMULATED __mmask8 _mm512_cmpeq_epi64_mask(__m512i a, __m512i b) {
  return mask_of([&](std::size_t i) { return a[i] == b[i]; });
}
ZKP_EMULATED __mmask8 _mm512_test_epi64_mask(__m512i a, __m512i b) {
  return mask_of([&](std::size_t i) { return (a[i] & b[i]) != 0; });
}
ZKP_EMULATED __mmask8 _mm512_movepi64_mask(__m512i a) {
  return mask_of([&](std::size_t i) { return a[i] >> 63 != 0; });
}
ZKP_EMULATED __m512i _mm512_mask_mov_epi64(__m512i elsewhere, __mmask8 mask, __m512i where_set) {
  return lanes_of([&](std::size_t i) { return mask >> i & 1 ? where_set[i] : elsewhere[i]; });
}
ZKP_EMULATED __m512i _mm512_maskz_mov_epi64(__mmask8 mask, __m512i a) {
  return _mm512_mask_mov_epi64(__m512i{}, mask, a);
}

// Permutations
ZKP_EMULATED __m512i _mm512_cvtepu8_epi64(__m128i bytes) {
  return lanes_of([&](std::size_t i) { return bytes[0] >> 8 * i & 255; });
}
ZKP_EMULATED __m512i _mm512_unpacklo_epi64(__m512i a, __m512i b) {
  return lanes_of([&](std::size_t i) { return i % 2 == 0 ? a[i] : b[i - 1]; });
}
ZKP_EMULATED __m512i _mm512_unpackhi_epi64(__m512i a, __m512i b) {
  return lanes_of([&](std::size_t i) { return i % 2 == 0 ? a[i + 1] : b[i]; });
}
// Selects two pairs of lanes from `a` and two from `b`, each by two bits of `pairs`.
ZKP_EMULATED __m512i _mm512_shuffle_i64x2(__m512i a, __m512i b, unsigned pairs) {
  return lanes_of([&](std::size_t i) {
    const std::size_t from = 2 * (pairs >> i / 2 * 2 & 3) + i % 2;
    return i < 4 ? a[from] : b[from];
  });
}
ZKP_EMULATED __m512i _mm512_permutex2var_epi64(__m512i a, __m512i index, __m512i b) {
  return lanes_of([&](std::size_t i) { return index[i] & 8 ? b[index[i] & 7] : a[index[i] & 7]; });
}
// Shifts the concatenation (high, low) down by `places` lanes.
ZKP_EMULATED __m512i _mm512_alignr_epi64(__m512i high, __m512i low, unsigned places) {
  return lanes_of([&](std::size_t i) {
    const std::size_t from = i + places;
    return from < 8 ? low[from] : high[from - 8];
  });
}
