#pragma once

#include <optional>
#include <string_view>

#include "base/result.h"
#include "prover/field/limbs.h"

// Integers as the JSON files of circom and snarkjs spell them. Errors are invalid_argument. They
// name the cause, and never contain the value.
namespace zkp::prover::field {

// An integer of any size.
struct Integer {
  Uint256 magnitude{};  // 2^256 - 1 for all larger ones
  Uint256 residue{};    // the integer mod r, in standard form
  bool is_negative = false;

  [[nodiscard]] bool is_below(const Uint256& modulus) const {
    return !is_negative && less_than(magnitude, modulus);
  }
};

// From here on a double, and so a number in JavaScript, does not hold every integer.
inline constexpr std::uint64_t kMinUnsafeInteger = std::uint64_t{1} << 53;

// nullopt unless these are one or more digits of the radix. REQUIRES: radix <= 16.
std::optional<Integer> integer_of_digits(std::string_view digits, std::uint64_t radix);

// What JavaScript's BigInt(text) accepts: decimal digits with an optional sign, or digits after 0x,
// 0o or 0b in either case, with white space around them. But an empty text is an error, not 0.
base::Result<Integer> integer_of_text(std::string_view text);

// A number that was written with a point or an exponent, such as 7.0 or 1e18. From
// kMinUnsafeInteger on, only round numbers that a double holds exactly are accepted: any other is
// most likely what is left of a longer one.
base::Result<Integer> integer_of_double(double value);

}  // namespace zkp::prover::field
