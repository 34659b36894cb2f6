#include "base/input_errors.h"

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

TEST(PointerTo, EscapesNames) {
  EXPECT_EQ(pointer_to("", "inputs"), "/inputs");
  EXPECT_EQ(pointer_to("/inputs", "a/b~1"), "/inputs/a~1b~01");
  EXPECT_EQ(pointer_to("/inputs", ""), "/inputs/");
  EXPECT_EQ(pointer_to("/inputs/a", 12), "/inputs/a/12");
}

TEST(InputErrors, AreASuccessIfThereAreNone) { EXPECT_TRUE(InputErrors().status("proof")); }

TEST(InputErrors, ShowTheFirstOneInTheMessage) {
  InputErrors errors;
  errors.add("/a", "is missing");
  EXPECT_EQ(errors.status().error().message, "/a: is missing");
  EXPECT_EQ(errors.status("proof").error().message, "proof: /a: is missing");
  errors.add("/b", "want a list");
  const Error error = errors.status("proof").error();
  EXPECT_EQ(error.code, ErrorCode::invalid_argument);
  EXPECT_EQ(error.message, "proof: /a: is missing (the first of 2 errors)");
  ASSERT_EQ(error.details.size(), 2U);
  EXPECT_EQ(error.details[1].pointer, "/b");
  EXPECT_EQ(error.details[1].detail, "want a list");
}

TEST(InputErrors, OmitAnEmptyPointerFromTheMessage) {
  InputErrors errors;
  errors.add("", "want an object");
  EXPECT_EQ(errors.status().error().message, "want an object");
}

TEST(InputErrors, KeepOnlyTheFirstOnesAndCountAll) {
  InputErrors errors;
  for (std::size_t i = 0; i < 1000; ++i) errors.add(pointer_to("", i), "is wrong");
  const Error error = errors.status().error();
  ASSERT_EQ(error.details.size(), InputErrors::kMaxDetails);
  EXPECT_EQ(error.details.back().pointer, "/19");
  EXPECT_EQ(error.message, "/0: is wrong (the first of 1000 errors)");
  EXPECT_EQ(errors.count(), 1000U);
}

}  // namespace
}  // namespace zkp::base
