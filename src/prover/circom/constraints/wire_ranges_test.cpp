#include "prover/circom/constraints/wire_ranges.h"

#include <gtest/gtest.h>

namespace zkp::prover::circom {
namespace {

using Sum = std::vector<std::pair<std::uint32_t, int>>;  // Each pair is a wire and its coefficient.
using Rows = std::vector<std::array<Sum, 3>>;

WireRanges ranges_of(std::uint32_t wire_count, const Rows& rows) {
  ConstraintSystem system;
  system.wire_count = wire_count;
  SparseMatrix* const matrices[] = {&system.a, &system.b, &system.c};
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < 3; ++i) {
      std::vector<Term> terms;
      for (const auto& [wire, factor] : row[i]) {
        const Fr magnitude = Fr::from_u64(static_cast<std::uint64_t>(std::abs(factor)));
        terms.push_back({wire, factor < 0 ? -magnitude : magnitude});
      }
      matrices[i]->append_row(terms);
    }
  }
  return prove_ranges(system);
}

std::array<Sum, 3> row(Sum a, Sum b, Sum c = {}) {
  return {std::move(a), std::move(b), std::move(c)};
}
std::array<Sum, 3> bit(std::uint32_t x) { return row({{x, 1}}, {{0, -1}, {x, 1}}); }
constexpr ValueRange kOne{1, 1}, kBit{0, 1}, kAny{};

TEST(WireRanges, FindsBitsInEachSpelling) {
  EXPECT_EQ(
      ranges_of(4, {bit(1), row({{2, 1}}, {{2, 1}}, {{2, 1}}), row({{0, 3}, {3, -3}}, {{3, 5}})}),
      (WireRanges{kOne, kBit, kBit, kBit}));
}

TEST(WireRanges, FollowsTheXorAndTheMajorityOfSha256) {
  const Rows rows = {
      row({{1, 1}}, {{0, 1}, {2, -2}, {3, -2}, {4, 4}}, {{2, -1}, {3, -1}, {4, 2}, {5, 1}}),
      row({{1, 1}}, {{2, 1}, {3, 1}, {4, -2}}, {{4, -1}, {6, 1}}),
      row({{2, 1}}, {{3, 1}}, {{4, 1}}),
      bit(1),
      bit(2),
      bit(3)};
  EXPECT_EQ(ranges_of(7, rows), (WireRanges{kOne, kBit, kBit, kBit, kBit, kBit, kBit}));
}

TEST(WireRanges, FindsAByteAlsoIfCircomHasRemovedOneOfItsBits) {
  Rows rows;
  Sum lowest = {{8, 1}};
  for (std::uint32_t i = 1; i < 8; ++i) {
    rows.push_back(bit(i));
    lowest.emplace_back(i, -(1 << i));
  }
  Sum minus_one = lowest;
  minus_one.emplace_back(0, -1);
  rows.push_back(row(lowest, minus_one));
  EXPECT_EQ(ranges_of(9, rows)[8], (ValueRange{0, 255}));
  rows.back() = row({}, {}, lowest);
  EXPECT_EQ(ranges_of(9, rows)[8], (ValueRange{0, 254}));
}

TEST(WireRanges, NeedsBothConstraintsOfATestForZero) {
  const auto defines = row({{1, 2}}, {{2, 1}}, {{0, 1}, {3, -1}});
  EXPECT_EQ(ranges_of(5, {defines, row({{1, 1}}, {{3, 1}})}),
            (WireRanges{kOne, kAny, kAny, kBit, kAny}));
  EXPECT_EQ(ranges_of(5, {defines, row({{4, 1}}, {{3, 1}})})[3], kAny);
}

TEST(WireRanges, DoesNotTakeATritOrAHalfForABit) {
  EXPECT_EQ(ranges_of(3, {row({{1, 1}}, {{0, -1}, {1, 1}}, {{2, 1}}),
                          row({{2, 1}}, {{0, -2}, {1, 1}})})[1],
            (ValueRange{0, 2}));
  EXPECT_EQ(ranges_of(4, {row({{1, 1}}, {{0, -1}, {3, 1}}, {{2, 1}}),
                          row({{2, 1}}, {{0, -2}, {1, 1}})})[1],
            kAny);
  EXPECT_EQ(ranges_of(3, {bit(1), row({}, {}, {{1, 1}, {2, -2}})})[2], kAny);
}

TEST(WireRanges, HoldForAllSmallSolutionsOfRandomSystems) {
  std::size_t checked = 0;
  for (std::uint64_t seed = 0; seed < 3000; ++seed) {
    base::SeededRandom random(seed);
    const auto below = [&](unsigned end) { return static_cast<unsigned>(random.next_u64() % end); };
    const auto sum = [&] {
      Sum terms(below(3));
      for (auto& term : terms) term = {below(4), static_cast<int>(below(5)) - 2};
      return terms;
    };
    const Rows rows = {bit(1), {sum(), sum(), sum()}, {sum(), sum(), sum()}};
    const WireRanges ranges = ranges_of(4, rows);
    for (int number = 0; number < 2 * 13 * 13; ++number) {
      const int values[] = {1, number % 2, number / 2 % 13 - 6, number / 26 - 6};
      const auto value = [&](const Sum& terms) {
        int total = 0;
        for (const auto& [wire, factor] : terms) total += factor * values[wire];
        return total;
      };
      const auto holds = [&](const auto& r) { return value(r[0]) * value(r[1]) == value(r[2]); };
      if (!std::ranges::all_of(rows, holds)) continue;
      for (const std::size_t wire : {2U, 3U}) {
        if (!ranges[wire].is_known()) continue;
        ASSERT_TRUE(ranges[wire].min <= values[wire] && values[wire] <= ranges[wire].max) << seed;
        ++checked;
      }
    }
  }
  EXPECT_GT(checked, 5000U);
}

}  // namespace
}  // namespace zkp::prover::circom
