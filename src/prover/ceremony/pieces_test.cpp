#include "prover/ceremony/pieces.h"

#include <gtest/gtest.h>

namespace zkp::prover::ceremony {
namespace {

TEST(MemoryPlan, UsesFewerThreadsIfMemoryIsShort) {
  EXPECT_EQ(MemoryPlan(std::uint64_t{4096} << 20, 64).threads, 64U);
  EXPECT_EQ(MemoryPlan(MemoryPlan::kLeastBytes, 1).threads, 1U);
  const MemoryPlan least(MemoryPlan::kLeastBytes, 64);
  EXPECT_EQ(least.threads, 2U);
  EXPECT_GE(least.piece_bytes, 1024 * sizeof(curve::G2Affine));
}

}  // namespace
}  // namespace zkp::prover::ceremony
