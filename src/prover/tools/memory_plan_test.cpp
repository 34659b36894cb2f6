#include "prover/tools/memory_plan.h"

#include <gtest/gtest.h>

namespace zkp::prover::tools::trusted_setup {
namespace {

TEST(MemoryPlan, UsesFewerThreadsIfMemoryIsShort) {
  EXPECT_EQ(MemoryPlan(std::uint64_t{4096} << 20, 64).threads, 64U);
  EXPECT_EQ(MemoryPlan(MemoryPlan::kMinBytes, 1).threads, 1U);
  const MemoryPlan min(MemoryPlan::kMinBytes, 64);
  EXPECT_EQ(min.threads, 2U);
  EXPECT_GE(min.piece_bytes, 1024U * 128);  // A point of G2 has 128 bytes.
}

}  // namespace
}  // namespace zkp::prover::tools::trusted_setup
