#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <string>
#include <type_traits>

// This header replaces <immintrin.h> and <wasm_simd128.h> with intrinsics that compute nothing, but
// record their calls as JSON. A vector is a constant, or the number of the call that returned it.

using Traced = std::uint64_t __attribute__((vector_size(16)));
using __m128i = Traced;
using __m256i = Traced;
using __m256d = Traced;
using __m512i = Traced;
using __m512d = Traced;
using v128_t = Traced;
using __mmask8 = std::uint64_t;

constexpr unsigned _MM_MASK_MASK = 0x1f80;
constexpr unsigned _MM_ROUND_NEAREST = 0, _MM_ROUND_TOWARD_ZERO = 0x6000;

namespace traced {

// This upper half marks a word as the result of a call. No constant of a kernel contains it.
constexpr std::uint64_t kTag = 0x7ff5a5c3;

inline std::string calls;  // Each call is preceded by a comma.
inline std::uint64_t call_count = 0;

// Writes the result of a call as a string, and a constant as a number.
template <class Number>
  requires std::is_integral_v<Number>
std::string json(Number number) {
  const auto word = static_cast<std::uint64_t>(number);
  return word >> 32 == kTag ? '"' + std::to_string(word & 0xffffffff) + '"' : std::to_string(word);
}
inline std::string json(double number) { return json(std::bit_cast<std::uint64_t>(number)); }
inline std::string json(Traced vector) {
  return vector[0] == vector[1] ? json(vector[0])
                                : '[' + json(vector[0]) + ',' + json(vector[1]) + ']';
}
inline std::string json(const std::uint64_t* words, std::size_t count) {
  std::string text = "[";
  for (std::size_t i = 0; i < count; ++i) text += (i == 0 ? "" : ",") + json(words[i]);
  return text + ']';
}
// The traced functions load only from arrays of eight words.
inline std::string json(const void* words) {
  return json(static_cast<const std::uint64_t*>(words), 8);
}

constexpr Traced constant(double number) {
  return Traced{std::bit_cast<std::uint64_t>(number), std::bit_cast<std::uint64_t>(number)};
}

struct Result {
  std::uint64_t word;

  operator std::uint64_t() const { return word; }
  operator Traced() const { return Traced{word, word}; }
};
inline std::string json(Result result) { return json(result.word); }

// tracing.py replaces the name of each intrinsic by an object of this type.
struct Intrinsic {
  const char* name;

  template <class... Arguments>
  Result operator()(const Arguments&... arguments) const {
    calls +=
        std::string(",[\"") + name + '"' + (std::string() + ... + (',' + json(arguments))) + ']';
    return {kTag << 32 | call_count++};
  }
};

// A trace follows one lane, so it cannot know what Mask::any() returns. Both answers get a trace.
inline bool is_any_lane_set = false;
inline bool any(Traced mask) {
  if (!is_any_lane_set) Intrinsic{"assume_clear"}(mask);
  return is_any_lane_set;
}

}  // namespace traced
