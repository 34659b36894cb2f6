#include "prover/math/points/multiplier.h"

#include <algorithm>
#include <bit>
#include <cstdlib>

#include "prover/math/points/endomorphism.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

// Says how factors are split in each group. Digits are 0 or odd, and below 2^(kDigitWidth - 1).
template <class Params>
struct Parts;
template <>
struct Parts<G1Params> {
  static constexpr std::size_t kCount = 2, kDigits = 128;
  static constexpr int kDigitWidth = 5;
  static std::array<HalfScalar, kCount> decompose(const Fr& factor) {
    const HalfScalars halves = split(factor);
    return {halves.first, halves.second};
  }
  // Returns the point that `part` multiplies, given the one for the part number part & (part - 1).
  static G1Affine base(std::size_t /*part*/, const G1Affine& first) { return times_lambda(first); }
};
template <>
struct Parts<G2Params> {
  static constexpr std::size_t kCount = 4, kDigits = 66;
  static constexpr int kDigitWidth = 4;
  static std::array<HalfScalar, kCount> decompose(const Fr& factor) {
    return split_in_four(factor);
  }
  static G2Affine base(std::size_t part, const G2Affine& earlier) {
    return part == 2 ? frobenius(earlier) : times_lambda(earlier);
  }
};

template <class Params>
constexpr std::size_t kMultiples = 1 << (Parts<Params>::kDigitWidth - 2);  // P, 3 P, 5 P ...
constexpr std::size_t kTablePoints = 16;  // The table of one point has this many multiples.

constexpr std::uint8_t kAdd = 0x20;
constexpr std::uint8_t kSubtract = 0x40;
constexpr std::uint8_t kDouble = 0x80;

// REQUIRES: value != 0.
std::size_t trailing_zeros(Wide value) {
  const auto low = static_cast<std::uint64_t>(value),
             high = static_cast<std::uint64_t>(value >> 64);
  return static_cast<std::size_t>(low != 0 ? std::countr_zero(low) : 64 + std::countr_zero(high));
}

}  // namespace

// Computes the same digits as signed_digits.h, but without an unpredictable branch per digit.
template <class Params>
Multiplier<Params>::Chain Multiplier<Params>::chain_of(const Fr& factor) {
  using Split = Parts<Params>;
  static_assert(Split::kCount * kMultiples<Params> == kTablePoints);
  constexpr int kHalfPeriod = 1 << (Split::kDigitWidth - 1);
  const auto parts = Split::decompose(factor);
  std::array<std::array<std::uint8_t, Split::kCount>, Split::kDigits> additions{};  // 0 is no step.
  std::size_t digits = 0;
  Chain chain{};
  for (std::size_t part = 0; part < Split::kCount; ++part) {
    Wide rest = parts[part].magnitude;
    for (std::size_t at = 0; rest != 0;) {
      const std::size_t zeros = trailing_zeros(rest);
      at += zeros;
      rest >>= zeros;
      const int digit = (static_cast<int>(rest % (2 * kHalfPeriod)) ^ kHalfPeriod) - kHalfPeriod;
      rest -= static_cast<Wide>(digit);
      const auto multiple = static_cast<std::uint8_t>(std::abs(digit) / 2);
      const bool subtract = (digit < 0) != parts[part].negative;
      additions.at(at)[part] = static_cast<std::uint8_t>(kAdd + part * kMultiples<Params> +
                                                         multiple + (subtract ? kSubtract : 0));
      chain.multiples = std::max(chain.multiples, static_cast<std::uint8_t>(multiple + 1));
      chain.parts = static_cast<std::uint8_t>(part + 1);
      digits = std::max(digits, at + 1);
    }
  }
  std::size_t length = 0;
  for (std::size_t i = digits; i-- > 0;) {
    for (const std::uint8_t addition : additions[i]) {
      chain.steps[length] = addition;
      length += addition != 0 ? 1 : 0;
    }
    if (i > 0) chain.steps[length++] = kDouble;
  }
  chain.length = static_cast<std::uint8_t>(length);
  return chain;
}

template <class Params>
void Multiplier<Params>::multiply(std::span<Affine> points, std::span<const Fr> factors) {
  ZKP_ASSERT(points.size() == factors.size() && points.size() <= kCapacity);
  if (chains_.size() < points.size()) {
    tables_.resize(points.size() * kTablePoints);
    chains_ = base::SecretVector<Chain>(points.size());
  }
  const std::span<Chain> chains = chains_.reveal_mutable();
  for (std::size_t i = 0; i < points.size(); ++i) {
    chains[i] = i > 0 && factors[i] == factors[i - 1] ? chains[i - 1] : chain_of(factors[i]);
  }
  fill_tables(points);
  run_chains(points);
}

// Computes the multiples of each point that its chain needs. Uses `points` as scratch space.
template <class Params>
void Multiplier<Params>::fill_tables(std::span<Affine> points) {
  const std::span<const Chain> chains = chains_.reveal();
  for (std::size_t k = 0; k < kMultiples<Params>; ++k) {
    std::size_t count = 0;
    for (std::size_t i = 0; i < points.size(); ++i) {
      Affine* const table = &tables_[i * kTablePoints];
      Affine& twice = points[i];
      if (k == 0) table[0] = points[i];
      if (k == 0 && chains[i].multiples > 1) set_addition(count++, twice, table[0], table[0]);
      if (k > 0 && chains[i].multiples > k) set_addition(count++, table[k], table[k - 1], twice);
    }
    add(count);
  }
  for (std::size_t i = 0; i < points.size(); ++i) {
    Affine* const table = &tables_[i * kTablePoints];
    for (std::size_t part = 1; part < chains[i].parts; ++part) {
      const Affine* const earlier = table + (part & (part - 1)) * kMultiples<Params>;
      std::transform(earlier, earlier + chains[i].multiples, table + part * kMultiples<Params>,
                     [part](const Affine& point) { return Parts<Params>::base(part, point); });
    }
  }
}

// Puts the doublings of a batch first, because the kernels are fastest if all lanes do the same.
template <class Params>
void Multiplier<Params>::run_chains(std::span<Affine> points) {
  const std::span<const Chain> chains = chains_.reveal();
  const auto addend = [&](std::size_t i, std::uint8_t step) -> const Affine& {
    return tables_[i * kTablePoints + step % kTablePoints];
  };
  std::vector<std::size_t> running;
  for (std::size_t i = 0; i < points.size(); ++i) {
    const std::uint8_t first = chains[i].steps[0];
    points[i] = chains[i].length == 0 ? Affine::infinity() : addend(i, first);
    if ((first & kSubtract) != 0) points[i] = -points[i];
    running.push_back(i);
  }
  for (std::size_t at = 1, shortest = 0; !running.empty(); ++at) {
    if (shortest <= at) {
      std::erase_if(running, [&](std::size_t i) { return chains[i].length <= at; });
      shortest = sizeof(Chain::steps);
      for (const std::size_t i : running)
        shortest = std::min<std::size_t>(shortest, chains[i].length);
    }
    std::size_t front = 0, back = running.size();
    for (const std::size_t i : running) {
      const std::uint8_t step = chains[i].steps[at];
      // Select without branches, which would often be mispredicted.
      const std::size_t doubles = step / kDouble;
      const std::array<const Affine*, 2> operand = {&addend(i, step), &points[i]};
      const std::array<std::size_t, 2> place = {back - 1, front};
      set_addition(place[doubles], points[i], points[i], *operand[doubles],
                   static_cast<std::uint8_t>((step & kSubtract) / kSubtract * kNegateB));
      front += doubles;
      back -= 1 - doubles;
    }
    add(running.size());
  }
}

template <class Params>
void Multiplier<Params>::set_addition(std::size_t place, Affine& out, const Affine& a,
                                      const Affine& b, std::uint8_t negate) {
  out_[place] = &out;
  a_[place] = &a;
  b_[place] = &b;
  negate_[place] = negate;
}

template <class Params>
void Multiplier<Params>::add(std::size_t count) {
  if (count > 0) adder_->add({a_.data(), b_.data(), out_.data(), negate_.data(), count});
}

template class Multiplier<G1Params>;
template class Multiplier<G2Params>;

}  // namespace zkp::prover::math::inline ZKP_CURVE
