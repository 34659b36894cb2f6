#pragma once

#include <span>
#include <vector>

#include "prover/math/field/field.h"

// Digits for the bucket method that are Eisenstein integers a + b w, where w is the cube root of 1
// by which endomorphism.h multiplies a point. A scalar is such an integer with two halves, and a
// window takes c bits of each. The six units ±1, ±w and ±w^2 cost nothing once a point is stored
// three times, so the 4^c digits need 4^c / 6 buckets. Signed digits of 2 c bits would need three
// times as many. With the wider windows that this allows, an MSM has about 13 % fewer additions.
//
// The bucket (u, v) has the digit u + v (1 + w) and its five other multiples by units. The sum of a
// window is U + (1 + w) V, where U is the sum of u * bucket, and V that of v * bucket.
namespace zkp::prover::math::inline ZKP_CURVE {

// A digit as the bucket method sorts it: 0, or ±(1 + bucket + k * 2^kRotationShift) for a digit
// that is ±w^k times that of its bucket.
inline constexpr unsigned kRotationShift = 24;

class EisensteinDigits {
 public:
  // The bits of each half that the windows share. A last, narrow window takes the rare rest.
  static constexpr std::size_t kHalfBits = (Fr::kBits + 1) / 2;
  static constexpr std::size_t kMinWindows = 16, kMaxWindows = 42;

  // The digits of one width.
  struct Table {
    explicit Table(std::size_t width);

    std::size_t bits = 0;
    std::uint32_t bucket_count = 0;
    // For the residue a + b 2^bits: four times its digit, plus 1 and 2 for the carries of a and b.
    std::vector<std::int32_t> digits;
    // The buckets with u = 1, 2, ... 2^(bits - 1), and then likewise those with v = 1, 2 and so on.
    // List i has the indices list_start[i] through list_start[i + 1] - 1.
    std::vector<std::uint32_t> lists, list_start;
  };
  struct Window {
    std::size_t position;  // The digits have the weight 2^position.
    const Table* table;
  };

  // Returns the width of a window if `count` of them share kHalfBits. Wider ones come first.
  static constexpr std::size_t width_of(std::size_t window, std::size_t count) {
    return (kHalfBits + count - 1 - window) / count;
  }

  // REQUIRES: `count` is between kMinWindows and kMaxWindows. It excludes the last window.
  explicit EisensteinDigits(std::size_t count);
  EisensteinDigits(const EisensteinDigits&) = delete;

  [[nodiscard]] std::span<const Window> windows() const { return windows_; }
  // Writes the digit of scalars[i] in window j to digits[j * stride + i]. The scalars are below r.
  void recode(std::span<const Uint256> scalars, std::int32_t* digits, std::size_t stride) const;

 private:
  std::vector<Table> tables_;
  std::vector<Window> windows_;
};

}  // namespace zkp::prover::math::inline ZKP_CURVE
