#pragma once

#include <cstddef>
#include <cstdint>
#include <immintrin.h>

#include "prover/math/kernels/lanes/lane_constants.h"

// This header has the vectors of integers that the backends avx512f and avx512ifma share. It needs
// AVX-512 F and DQ.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

constexpr std::size_t kLanes = 8;

struct Vector {
  __m512i lanes;
};
struct Mask {
  __mmask8 lanes = 0;

  [[nodiscard]] ZKP_LANES bool any() const { return lanes != 0; }
};

ZKP_LANES Vector zero() { return {_mm512_setzero_si512()}; }
ZKP_LANES Vector broadcast(std::uint64_t value) {
  return {_mm512_set1_epi64(static_cast<long long>(value))};
}
ZKP_LANES Vector broadcast_entry(const std::uint64_t& entry) { return broadcast(entry); }
ZKP_LANES Vector operator+(Vector a, Vector b) { return {_mm512_add_epi64(a.lanes, b.lanes)}; }
ZKP_LANES Vector operator-(Vector a, Vector b) { return {_mm512_sub_epi64(a.lanes, b.lanes)}; }
ZKP_LANES Vector operator&(Vector a, Vector b) { return {_mm512_and_si512(a.lanes, b.lanes)}; }
ZKP_LANES Vector operator|(Vector a, Vector b) { return {_mm512_or_si512(a.lanes, b.lanes)}; }
template <unsigned Bits>
ZKP_LANES Vector shifted_left(Vector a) {
  return {_mm512_slli_epi64(a.lanes, Bits)};
}
template <unsigned Bits>
ZKP_LANES Vector shifted_right(Vector a) {
  return {_mm512_srli_epi64(a.lanes, Bits)};
}

ZKP_LANES Mask operator&(Mask a, Mask b) { return {_kand_mask8(a.lanes, b.lanes)}; }
ZKP_LANES Mask operator|(Mask a, Mask b) { return {_kor_mask8(a.lanes, b.lanes)}; }
ZKP_LANES Mask operator~(Mask a) { return {_knot_mask8(a.lanes)}; }
ZKP_LANES Mask equal(Vector a, Vector b) { return {_mm512_cmpeq_epi64_mask(a.lanes, b.lanes)}; }
ZKP_LANES Mask is_negative(Vector a) { return {_mm512_movepi64_mask(a.lanes)}; }
// Returns the mask of the lanes i in which byte[i] & bit is not 0.
ZKP_LANES Mask bits_of(const std::uint8_t* byte, std::uint8_t bit) {
  const __m512i wide =
      _mm512_cvtepu8_epi64(_mm_loadl_epi64(reinterpret_cast<const __m128i*>(byte)));
  return {_mm512_test_epi64_mask(wide, _mm512_set1_epi64(bit))};
}
ZKP_LANES Vector selected(Mask mask, Vector where_set, Vector elsewhere) {
  return {_mm512_mask_mov_epi64(elsewhere.lanes, mask.lanes, where_set.lanes)};
}
// Returns `a` in the lanes of the mask, and 0 in the others.
ZKP_LANES Vector where(Mask mask, Vector a) {
  return {_mm512_maskz_mov_epi64(mask.lanes, a.lanes)};
}
ZKP_LANES std::uint64_t first_lane(Vector a) {
  return static_cast<std::uint64_t>(_mm_cvtsi128_si64(_mm512_castsi512_si128(a.lanes)));
}
// REQUIRES: the address is a multiple of 64.
ZKP_LANES Vector load(const std::uint64_t* from) { return {_mm512_load_si512(from)}; }
ZKP_LANES void store(Vector a, std::uint64_t* to) { _mm512_store_si512(to, a.lanes); }
// Lane i gets the value of lane (i + Places) % 8.
template <int Places>
ZKP_LANES Vector rotated(Vector a) {
  return {_mm512_alignr_epi64(a.lanes, a.lanes, Places)};
}

// These functions load and store eight consecutive elements of four words. word[i] holds word i of
// each element. The lanes hold the elements in the order 0, 2, 1, 3, 4, 6, 5, 7.
ZKP_LANES void load_words(const void* elements, Vector (&word)[4]) {
  const auto* const from = static_cast<const char*>(elements);
  const __m512i pair0 = _mm512_loadu_si512(from);
  const __m512i pair1 = _mm512_loadu_si512(from + 64);
  const __m512i pair2 = _mm512_loadu_si512(from + 128);
  const __m512i pair3 = _mm512_loadu_si512(from + 192);
  const __m512i even0 = _mm512_unpacklo_epi64(pair0, pair1);
  const __m512i even1 = _mm512_unpacklo_epi64(pair2, pair3);
  const __m512i odd0 = _mm512_unpackhi_epi64(pair0, pair1);
  const __m512i odd1 = _mm512_unpackhi_epi64(pair2, pair3);
  word[0].lanes = _mm512_shuffle_i64x2(even0, even1, 0b10'00'10'00);
  word[1].lanes = _mm512_shuffle_i64x2(odd0, odd1, 0b10'00'10'00);
  word[2].lanes = _mm512_shuffle_i64x2(even0, even1, 0b11'01'11'01);
  word[3].lanes = _mm512_shuffle_i64x2(odd0, odd1, 0b11'01'11'01);
}

ZKP_LANES void store_words(const Vector (&word)[4], void* elements) {
  auto* const to = static_cast<char*>(elements);
  const __m512i first = _mm512_setr_epi64(0, 1, 8, 9, 2, 3, 10, 11);
  const __m512i second = _mm512_setr_epi64(4, 5, 12, 13, 6, 7, 14, 15);
  // Each vector gets words 0 and 1, or 2 and 3, of the elements 0, 1, 4, 5 or 2, 3, 6, 7.
  const __m512i low0 = _mm512_unpacklo_epi64(word[0].lanes, word[1].lanes);
  const __m512i low1 = _mm512_unpackhi_epi64(word[0].lanes, word[1].lanes);
  const __m512i high0 = _mm512_unpacklo_epi64(word[2].lanes, word[3].lanes);
  const __m512i high1 = _mm512_unpackhi_epi64(word[2].lanes, word[3].lanes);
  _mm512_storeu_si512(to, _mm512_permutex2var_epi64(low0, first, high0));
  _mm512_storeu_si512(to + 64, _mm512_permutex2var_epi64(low1, first, high1));
  _mm512_storeu_si512(to + 128, _mm512_permutex2var_epi64(low0, second, high0));
  _mm512_storeu_si512(to + 192, _mm512_permutex2var_epi64(low1, second, high1));
}

// Transposes a matrix of 8 * 8 words.
ZKP_LANES void transpose(__m512i (&row)[8]) {
  __m512i pair[8];
  for (std::size_t i = 0; i < 8; i += 2) {
    pair[i] = _mm512_unpacklo_epi64(row[i], row[i + 1]);
    pair[i + 1] = _mm512_unpackhi_epi64(row[i], row[i + 1]);
  }
  for (std::size_t odd = 0; odd < 2; ++odd) {
    const __m512i low0 = _mm512_shuffle_i64x2(pair[odd], pair[2 + odd], 0x44);
    const __m512i high0 = _mm512_shuffle_i64x2(pair[odd], pair[2 + odd], 0xee);
    const __m512i low1 = _mm512_shuffle_i64x2(pair[4 + odd], pair[6 + odd], 0x44);
    const __m512i high1 = _mm512_shuffle_i64x2(pair[4 + odd], pair[6 + odd], 0xee);
    row[odd] = _mm512_shuffle_i64x2(low0, low1, 0x88);
    row[2 + odd] = _mm512_shuffle_i64x2(low0, low1, 0xdd);
    row[4 + odd] = _mm512_shuffle_i64x2(high0, high1, 0x88);
    row[6 + odd] = _mm512_shuffle_i64x2(high0, high1, 0xdd);
  }
}

// These functions move the first `count` words of a vector: four, six, or else all eight. A masked
// move of a whole vector would wait for the cache line after them, which nobody has prefetched.
ZKP_LANES __m512i load_first(std::size_t count, const std::uint64_t* from) {
  if (count >= 8) return _mm512_loadu_si512(from);
  const __m512i half =
      _mm512_zextsi256_si512(_mm256_loadu_si256(reinterpret_cast<const __m256i*>(from)));
  if (count == 4) return half;
  return _mm512_inserti64x2(half, _mm_loadu_si128(reinterpret_cast<const __m128i*>(from + 4)), 2);
}
ZKP_LANES void store_first(std::size_t count, __m512i words, std::uint64_t* to) {
  if (count >= 8) {
    _mm512_storeu_si512(to, words);
    return;
  }
  _mm256_storeu_si256(reinterpret_cast<__m256i*>(to), _mm512_castsi512_si256(words));
  if (count == 4) return;
  _mm_storeu_si128(reinterpret_cast<__m128i*>(to + 4), _mm512_extracti64x2_epi64(words, 2));
}

template <std::size_t Count>
constexpr bool kIsMovable = Count % 8 == 0 || Count % 8 == 4 || Count % 8 == 6;

// These functions transpose Count words at each row(i) to one vector per word, and back.
template <std::size_t Count, class Row>
ZKP_LANES void load_rows(const Row& row, Vector (&word)[Count]) {
  static_assert(kIsMovable<Count>);
  ZKP_UNROLL
  for (std::size_t first = 0; first < Count; first += 8) {
    __m512i part[kLanes];
    for (std::size_t i = 0; i < kLanes; ++i) part[i] = load_first(Count - first, row(i) + first);
    transpose(part);
    for (std::size_t i = 0; i < 8 && first + i < Count; ++i) word[first + i].lanes = part[i];
  }
}
template <std::size_t Count, class Row>
ZKP_LANES void store_rows(const Vector (&word)[Count], const Row& row) {
  static_assert(kIsMovable<Count>);
  ZKP_UNROLL
  for (std::size_t first = 0; first < Count; first += 8) {
    __m512i part[8];
    for (std::size_t i = 0; i < 8; ++i) part[i] = word[first + i % (Count - first)].lanes;
    transpose(part);
    for (std::size_t i = 0; i < kLanes; ++i) store_first(Count - first, part[i], row(i) + first);
  }
}

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
