#include "prover/math/msm/eisenstein_digits.h"

#include <algorithm>
#include <utility>

#include "base/secret.h"
#include "prover/math/points/endomorphism.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

constexpr std::size_t kLastWindowBits = 2;

// The next bits of both halves of a scalar, in two's complement and with their carries.
struct Rest {
  std::uint64_t ready[2];
};
constexpr std::size_t kReadyBits = 62;

SignedWide value_of(const HalfScalar& half) {
  const Wide sign = Wide{0} - Wide{half.negative};
  return static_cast<SignedWide>((half.magnitude ^ sign) - sign);
}

// The width is a template argument, because x86 without BMI2 shifts slowly by a variable.
template <std::size_t Bits = kLastWindowBits>
void take_digits(const EisensteinDigits::Table& table, std::span<Rest> rests, std::int32_t* digit) {
  if constexpr (Bits < EisensteinDigits::width_of(0, EisensteinDigits::kMinWindows)) {
    if (table.bits != Bits) return take_digits<Bits + 1>(table, rests, digit);
  }
  constexpr std::uint64_t kMask = (1 << Bits) - 1;
  const std::int32_t* const of_residue = table.digits.data();
  for (auto& [ready] : rests) {
    const std::int32_t entry = of_residue[(ready[0] & kMask) | (ready[1] & kMask) << Bits];
    ready[0] = (ready[0] >> Bits) + static_cast<std::uint64_t>(entry & 1);
    ready[1] = (ready[1] >> Bits) + static_cast<std::uint64_t>(entry >> 1 & 1);
    *digit++ = entry >> 2;
  }
}

}  // namespace

// Each residue gets its shortest digit. These fill a hexagon, and the buckets one sixth of it.
EisensteinDigits::Table::Table(std::size_t width)
    : bits(width), digits(std::size_t{1} << 2 * width) {
  const int size = 1 << bits, half = size / 2;
  const auto has_bucket = [size](int u, int v) { return 2 * u + v <= size && u + 2 * v <= size; };
  std::vector<std::uint32_t> first_of_u;
  for (int u = 1; u <= half; ++u) {
    first_of_u.push_back(bucket_count);
    list_start.push_back(bucket_count);
    for (int v = 0; has_bucket(u, v); ++v) {
      lists.push_back(bucket_count++);
      int a = u + v, b = v;
      for (int rotation = 0; rotation < 3; ++rotation, a = -std::exchange(b, a - b)) {
        for (const int sign : {1, -1}) {
          const int digit = sign * (static_cast<int>(bucket_count) | rotation << kRotationShift);
          const int residue = (sign * a & (size - 1)) + (sign * b & (size - 1)) * size;
          digits[static_cast<std::size_t>(residue)] =
              4 * digit + int{sign * a < 0} + 2 * int{sign * b < 0};
        }
      }
    }
  }
  for (int v = 1; v <= half; ++v) {
    list_start.push_back(static_cast<std::uint32_t>(lists.size()));
    for (int u = 1; has_bucket(u, v); ++u)
      lists.push_back(first_of_u[static_cast<std::size_t>(u - 1)] + static_cast<std::uint32_t>(v));
  }
  list_start.push_back(static_cast<std::uint32_t>(lists.size()));
}

EisensteinDigits::EisensteinDigits(std::size_t count) {
  ZKP_ASSERT(count >= kMinWindows && count <= kMaxWindows);
  tables_.reserve(3);  // The windows point to them.
  for (std::size_t i = 0, position = 0; i <= count; ++i) {
    const std::size_t bits = i < count ? width_of(i, count) : kLastWindowBits;
    if (tables_.empty() || tables_.back().bits != bits) tables_.emplace_back(bits);
    windows_.push_back({position, &tables_.back()});
    position += bits;
  }
}

// Each half is below 2^kHalfBits, so only -1, 0 or 1 is left of it for the last window. Such digits
// are the shortest of their residues, so the carry of that window only cancels the sign.
void EisensteinDigits::recode(std::span<const Uint256> scalars, std::int32_t* digits,
                              std::size_t stride) const {
  static_assert(kHalfBits >= 127 && kHalfBits <= 128);
  const std::size_t count = scalars.size();
  base::SecretVector<std::array<SignedWide, 2>> halves(count);
  base::SecretVector<Rest> rests(count);
  for (std::size_t i = 0; i < count; ++i) {
    const HalfScalars parts = split(scalars[i]);
    halves.reveal_mutable()[i] = {value_of(parts.first), value_of(parts.second)};
  }
  for (auto window = windows_.begin(); window != windows_.end();) {
    // Takes the bits of as many windows as fit into a word.
    const std::size_t position = window->position;
    std::size_t width = 0;
    auto end = window;
    for (; end != windows_.end() && width + end->table->bits <= kReadyBits; ++end)
      width += end->table->bits;
    const std::uint64_t mask = (std::uint64_t{1} << width) - 1;
    const std::size_t shift = std::min<std::size_t>(position, 127);
    const std::array<SignedWide, 2>* half = halves.reveal().data();
    for (auto& [ready] : rests.reveal_mutable()) {
      for (std::size_t k = 0; k < 2; ++k)
        ready[k] += static_cast<std::uint64_t>((*half)[k] >> shift) & mask;
      ++half;
    }
    for (; window != end; ++window, digits += stride)
      take_digits(*window->table, rests.reveal_mutable(), digits);
  }
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
