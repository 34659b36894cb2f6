#include "statement/references.h"

#include <string>

#include <gmock/gmock.h>

namespace zkp::statement {
namespace {

TEST(SplitReferences, ReturnsEachText) {
  EXPECT_THAT(split_references("\x1e{}\n\x1e\x1e[1]"), testing::ElementsAre("{}\n", "", "[1]"));
  EXPECT_THAT(split_references(""), testing::IsEmpty());
  EXPECT_THAT(split_references("{}"), testing::IsEmpty());
}

TEST(SplitReferences, StopsAtTheLimit) {
  const std::string file(1000, kReferenceStart.front());
  EXPECT_EQ(split_references(file).size(), kMaxReferences);
}

}  // namespace
}  // namespace zkp::statement
