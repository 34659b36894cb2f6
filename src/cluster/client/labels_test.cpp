#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cluster/client/task_request.h"

namespace zkp::cluster::client {
namespace {

TEST(Labels, AreSplitOnlyAtTheFirstEqualsSign) {
  EXPECT_EQ(parse_labels({"a=1,b=2", "empty=", "city=Köln"}).value(),
            (Labels{{"a", "1,b=2"}, {"empty", ""}, {"city", "Köln"}}));
}

TEST(Labels, ErrorsNameTheirCause) {
  using testing::HasSubstr;
  EXPECT_THAT(parse_labels({"order"}).error().message, HasSubstr("want KEY=VALUE, got 'order'"));
  EXPECT_THAT(parse_labels({"a=1", "a=2"}).error().message, HasSubstr("'a' is repeated"));
  EXPECT_THAT(parse_labels({"city=K\xf6ln"}).error().message, HasSubstr("UTF-8"));
}

TEST(Labels, CannotAddParametersToAQuery) {
  EXPECT_EQ(label_query({{"a", "1&limit=2 +#"}, {"b", ""}}),
            "&label=a%3D1%26limit%3D2%20%2B%23&label=b%3D");
}

}  // namespace
}  // namespace zkp::cluster::client
