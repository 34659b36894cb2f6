#include "statement/public_names.h"

#include <gtest/gtest.h>

namespace zkp::statement {
namespace {

TEST(PublicNames, AListShortensArrays) {
  EXPECT_EQ(list_public_names(PublicNames{"root", "p[0]", "p[1]", "p[2]", "q[0]", "q[1]"}),
            "root, p[0] to p[2], q[0], q[1]");
}

TEST(PublicNames, OnlyEarlierSignalsCanMove) {
  const PublicNames before = {"root", "amount", "fee"};
  EXPECT_EQ(describe_moves(before, PublicNames{"root", "amount", "fee", "relayer"}), "");
  EXPECT_EQ(describe_moves(before, PublicNames{"root", "fee"}),
            "amount is no longer at place 1, fee moves from place 2 to 1");
}

}  // namespace
}  // namespace zkp::statement
