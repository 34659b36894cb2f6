#include "base/crypto/constant_time.h"

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

TEST(EqualConstantTime, ComparesBytes) {
  EXPECT_TRUE(equal_constant_time(as_bytes("same"), as_bytes("same")));
  EXPECT_FALSE(equal_constant_time(as_bytes("same"), as_bytes("sama")));
  EXPECT_FALSE(equal_constant_time(as_bytes("same"), as_bytes("sam")));
  EXPECT_TRUE(equal_constant_time({}, {}));
}

}  // namespace
}  // namespace zkp::base
