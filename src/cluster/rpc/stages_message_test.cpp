#include "cluster/rpc/stages_message.h"

#include <limits>

#include <gtest/gtest.h>

namespace zkp::cluster::rpc::stages_message_test {
namespace {

using namespace std::chrono_literals;

const task::Stages kStages{1us, 2'001us, 3ms, 4s, 5min, 6us, true, true};

TEST(StagesMessage, KeepsEachMicrosecond) {
  v1::Succeeded message;
  write_stages(kStages, message);
  EXPECT_EQ(message.key_ms(), 2.001);
  EXPECT_EQ(read_stages(message), kStages);
}

TEST(StagesMessage, AWarningBecomesShortAndPrintable) {
  task::Stages stages = kStages;
  stages.witness_time_warning = std::string("T\0\n\xff", 4) + std::string(5000, 'x');
  v1::Succeeded message;
  write_stages(stages, message);
  const std::string want = "T???" + std::string(996, 'x');
  EXPECT_EQ(message.witness_time_warning(), want);
  message.set_witness_time_warning(stages.witness_time_warning);
  EXPECT_EQ(read_stages(message).value_or(kStages).witness_time_warning, want);
}

TEST(StagesMessage, AMessageWithoutTimesHasNone) { EXPECT_EQ(read_stages({}), std::nullopt); }

TEST(StagesMessage, OneImpossibleTimeDiscardsAll) {
  using Limits = std::numeric_limits<double>;
  for (const double ms : {-1.0, 1e300, Limits::infinity(), Limits::quiet_NaN()}) {
    v1::Succeeded message;
    write_stages(kStages, message);
    message.set_witness_ms(ms);
    EXPECT_EQ(read_stages(message), std::nullopt) << ms;
  }
}

}  // namespace
}  // namespace zkp::cluster::rpc::stages_message_test
