#include "cluster/store/activity.h"

#include <gtest/gtest.h>

namespace zkp::cluster::store {
namespace {

TEST(Activity, RoundsDurationsDownToThreeDigits) {
  EXPECT_EQ(to_three_digits(-5), 0);
  EXPECT_EQ(to_three_digits(0), 0);
  EXPECT_EQ(to_three_digits(999), 999);
  EXPECT_EQ(to_three_digits(1'239), 1'230);
  EXPECT_EQ(to_three_digits(56'789), 56'700);
  EXPECT_EQ(to_three_digits(123'999), 123'000);
  EXPECT_EQ(to_three_digits(1'234'999), 1'234'000);
}

TEST(Activity, APercentileIsTheNearestRank) {
  EXPECT_EQ(percentile({}, 50), std::nullopt);
  EXPECT_EQ(percentile({{7, 1}}, 1), 7);
  EXPECT_EQ(percentile({{7, 1}}, 100), 7);
  const Durations five{{15, 1}, {20, 1}, {35, 1}, {40, 1}, {50, 1}};
  EXPECT_EQ(percentile(five, 20), 15);
  EXPECT_EQ(percentile(five, 21), 20);
  EXPECT_EQ(percentile(five, 50), 35);
  EXPECT_EQ(percentile(five, 95), 50);
  EXPECT_EQ(percentile({{10, 95}, {1000, 5}}, 95), 10);
  EXPECT_EQ(percentile({{10, 94}, {1000, 6}}, 95), 1000);
}

}  // namespace
}  // namespace zkp::cluster::store
