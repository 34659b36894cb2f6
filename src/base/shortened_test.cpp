#include "base/shortened.h"

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

TEST(Shortened, KeepsBothEndsAndWholeCharacters) {
  EXPECT_EQ(shortened("abcdef", 6), "abcdef");
  EXPECT_EQ(shortened("abcdefg", 6), "abc...efg");
  EXPECT_EQ(shortened("ääääää", 6), "ä...ä");
  EXPECT_EQ(shortened(std::string(9, '\x80'), 4), "...");
}

}  // namespace
}  // namespace zkp::base
