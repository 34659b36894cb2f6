#include "prover/systems/groth16/preparation/plan.h"

#include <gtest/gtest.h>

namespace zkp::prover::groth16 {
namespace {

constexpr std::uint64_t kMiB = 1 << 20, kPlenty = 4096 * kMiB;

// Describes a Merkle path of Poseidon hashes, compiled with --O1.
Census merkle_path(std::size_t depth, std::size_t domain_size) {
  const std::size_t products = 246 * depth;
  return {.a = {products, 0},
          .b = {164 * depth, 0},
          .wires_of_c = {521 * depth, 0},
          .products = {products, 0},
          .wire_count = 521 * depth,
          .domain_size = domain_size,
          .used_rows = products,
          .c = Census::MatrixC{274 * depth, 1100 * depth}};
}

// Describes a circuit with a product of random values in every row.
Census dense(std::size_t size) {
  return {{size, 0}, {size, 0}, {size, 0}, {size, 0}, size, size, size, Census::MatrixC{0, size}};
}

TEST(Plan, UsesAllStepsForASmallKeyWithLinearConstraints) {
  Census census = merkle_path(20, 1 << 14);
  EXPECT_EQ(choose_plan(census, kPlenty), (Plan{Quotient::folded, 13, 13, 15}));
  census.c.reset();
  const Plan plan = choose_plan(census, kPlenty);
  EXPECT_EQ(plan.quotient, Quotient::domain);
  EXPECT_GT(plan.max_long_products, census.products.long_count);
  // With this little memory, the plan has no tables.
  EXPECT_LT(choose_plan(census, 5 * kMiB).max_long_products, census.domain_size);
}

TEST(Plan, KeepsTheCosetIfAllRowsCount) {
  EXPECT_EQ(choose_plan(dense(1 << 13), kPlenty).quotient, Quotient::coset);
  EXPECT_NE(choose_plan(dense(1 << 13), kPlenty).b_bits, 0U);
  EXPECT_EQ(choose_plan(dense(1 << 20), kPlenty), Plan{});
}

TEST(Plan, MakesNoTablesForBits) {
  const Census sha256{.a = {0, 40'000},
                      .b = {0, 30'000},
                      .wires_of_c = {0, 62'000},
                      .products = {0, 59'000},
                      .wire_count = 62'400,
                      .domain_size = 1 << 16,
                      .used_rows = 59'500,
                      .c = Census::MatrixC{0, 260'000}};
  EXPECT_EQ(choose_plan(sha256, kPlenty), (Plan{Quotient::folded, 0, 0, 16}));
}

TEST(Plan, GivesUpTablesFirstWhenMemoryIsShort) {
  const Census census = merkle_path(20, 1 << 14);
  EXPECT_EQ(choose_plan(census, 6 * kMiB), Plan{Quotient::folded});
  EXPECT_EQ(choose_plan(census, kMiB), Plan{});
}

}  // namespace
}  // namespace zkp::prover::groth16
