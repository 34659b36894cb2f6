#include "prover/circom/witness/machine/integers.h"

#include <bit>

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

using math::Fr;
using math::Wide;

constexpr Uint256 kHalf = [] {  // The value is (r - 1) / 2.
  Uint256 half{};
  for (std::size_t i = 0; i < 4; ++i) {
    half[i] = Fr::kModulus[i] >> 1;
    if (i < 3) half[i] |= Fr::kModulus[i + 1] << 63;
  }
  return half;
}();

constexpr std::uint64_t kTopMask = ~std::uint64_t{0} >> (256 - kFieldBits);

// One subtraction is enough, because 2^kFieldBits is less than 2 r for every prime.
Uint256 mask_and_reduce(Uint256 value) {
  value[3] &= kTopMask;
  return math::reduce_once(value, Fr::kModulus);
}

template <class Operation>
Uint256 map_limbs(const Uint256& a, const Uint256& b, const Operation& operation) {
  Uint256 result{};
  for (std::size_t i = 0; i < 4; ++i) result[i] = operation(a[i], b[i]);
  return result;
}

std::size_t limb_count(const Uint256& value) {
  std::size_t length = 4;
  while (length > 0 && value[length - 1] == 0) --length;
  return length;
}

Division divide_by_limb(const Uint256& a, std::uint64_t b) {
  Division result;
  std::uint64_t remainder = 0;
  for (std::size_t i = 4; i-- > 0;) {
    const Wide part = Wide{remainder} << 64 | a[i];
    result.quotient[i] = static_cast<std::uint64_t>(part / b);
    remainder = static_cast<std::uint64_t>(part % b);
  }
  result.remainder[0] = remainder;
  return result;
}

// Source: Knuth, The Art of Computer Programming, volume 2, algorithm 4.3.1 D, with 64-bit digits.
// REQUIRES: `b` has at least two significant limbs.
Division divide_long(const Uint256& a, const Uint256& b) {
  const std::size_t n = limb_count(b);
  const auto shift = static_cast<unsigned>(std::countl_zero(b[n - 1]));
  const auto normalised = [&](std::uint64_t high, std::uint64_t low) {
    return shift == 0 ? high : high << shift | low >> (64 - shift);
  };
  Uint256 v{};
  for (std::size_t i = n; i-- > 0;) v[i] = normalised(b[i], i == 0 ? 0 : b[i - 1]);
  std::array<std::uint64_t, 5> u{};
  u[4] = normalised(0, a[3]);
  for (std::size_t i = 4; i-- > 0;) u[i] = normalised(a[i], i == 0 ? 0 : a[i - 1]);

  Division result;
  for (std::size_t j = 5 - n; j-- > 0;) {
    // Estimates the quotient's digit from the two highest digits. It is at most 2 too large.
    const Wide top = Wide{u[j + n]} << 64 | u[j + n - 1];
    Wide digit = top / v[n - 1];
    Wide rest = top % v[n - 1];
    while ((digit >> 64) != 0 || digit * v[n - 2] > (rest << 64 | u[j + n - 2])) {
      --digit;
      rest += v[n - 1];
      if ((rest >> 64) != 0) break;
    }
    std::uint64_t borrow = 0;
    std::uint64_t carry = 0;
    for (std::size_t i = 0; i < n; ++i) {
      const Wide product = digit * v[i] + carry;
      carry = static_cast<std::uint64_t>(product >> 64);
      u[i + j] = math::subtract_borrow(u[i + j], static_cast<std::uint64_t>(product), borrow);
    }
    u[j + n] = math::subtract_borrow(u[j + n], carry, borrow);
    if (borrow != 0) {  // The digit was 1 too large.
      --digit;
      carry = 0;
      for (std::size_t i = 0; i < n; ++i) u[i + j] = math::add_carry(u[i + j], v[i], carry);
      u[j + n] += carry;
    }
    result.quotient[j] = static_cast<std::uint64_t>(digit);
  }
  for (std::size_t i = 0; i < n; ++i) {
    result.remainder[i] = shift == 0 ? u[i] : u[i] >> shift | u[i + 1] << (64 - shift);
  }
  return result;
}

}  // namespace

bool is_negative(const Uint256& a) { return math::less_than(kHalf, a); }

bool less_signed(const Uint256& a, const Uint256& b) {
  // Different signs reverse the order of the unsigned numbers.
  return math::less_than(a, b) != (is_negative(a) != is_negative(b));
}

Division divide(const Uint256& a, const Uint256& b) {
  ZKP_ASSERT(b != Uint256{});
  if (math::less_than(a, b)) return {.quotient = {}, .remainder = a};
  if (limb_count(b) == 1) return divide_by_limb(a, b[0]);
  return divide_long(a, b);
}

Uint256 bit_and(const Uint256& a, const Uint256& b) {
  return map_limbs(a, b, [](auto x, auto y) { return x & y; });  // The result is at most a.
}
Uint256 bit_or(const Uint256& a, const Uint256& b) {
  return mask_and_reduce(map_limbs(a, b, [](auto x, auto y) { return x | y; }));
}
Uint256 bit_xor(const Uint256& a, const Uint256& b) {
  return mask_and_reduce(map_limbs(a, b, [](auto x, auto y) { return x ^ y; }));
}
Uint256 bit_not(const Uint256& a) {
  return mask_and_reduce(map_limbs(a, a, [](auto x, auto) { return ~x; }));
}

Uint256 shift_left(const Uint256& a, unsigned count) {
  return mask_and_reduce(shift_left_unreduced(a, count));
}

Uint256 shift_left_unreduced(const Uint256& a, unsigned count) {
  const std::size_t limbs = count / 64;
  const unsigned bits = count % 64;
  Uint256 result{};
  for (std::size_t i = limbs; i < 4; ++i) {
    result[i] = a[i - limbs] << bits;
    if (bits != 0 && i > limbs) result[i] |= a[i - limbs - 1] >> (64 - bits);
  }
  return result;
}

Uint256 shift_right(const Uint256& a, unsigned count) {
  const std::size_t limbs = count / 64;
  const unsigned bits = count % 64;
  Uint256 result{};
  for (std::size_t i = 0; i + limbs < 4; ++i) {
    result[i] = a[i + limbs] >> bits;
    if (bits != 0 && i + limbs < 3) result[i] |= a[i + limbs + 1] << (64 - bits);
  }
  return result;
}

Uint256 shift(const Uint256& a, const Uint256& count) {
  const bool to_right = is_negative(count);
  const Uint256 bits = to_right ? negative_of(count) : count;
  if (!math::less_than(bits, {kFieldBits, 0, 0, 0})) return {};
  const auto number = static_cast<unsigned>(bits[0]);
  return to_right ? shift_right(a, number) : shift_left(a, number);
}

Uint256 negative_of(const Uint256& a) { return (-Fr{a}).limb; }

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
