#include "base/trace.h"

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

constexpr const char* kSent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

TEST(Trace, KeepsWhatTheClientSent) {
  const auto trace = Trace::parse(kSent);
  ASSERT_TRUE(trace);
  EXPECT_EQ(trace->to_string(), kSent);
  EXPECT_EQ(trace->id(), "4bf92f3577b34da6a3ce929d0e0e4736");
}

TEST(Trace, ReadsTheFirstFieldsOfLaterVersions) {
  const auto trace =
      Trace::parse("cc-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01-what-comes");
  ASSERT_TRUE(trace);
  EXPECT_EQ(trace->to_string(), kSent);
}

TEST(Trace, RejectsMalformedText) {
  for (const char* text : {
           "",
           "00",
           "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-0",
           "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01-",
           "cc-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01.",
           "ff-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01",
           "00-4BF92F3577B34DA6A3CE929D0E0E4736-00f067aa0ba902b7-01",
           "00-00000000000000000000000000000000-00f067aa0ba902b7-01",
           "00-4bf92f3577b34da6a3ce929d0e0e4736-0000000000000000-01",
           "00_4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01",
           "00-4bf92f3577b34da6a3ce929d0e0e473\n-00f067aa0ba902b7-01",
       }) {
    EXPECT_FALSE(Trace::parse(text)) << text;
  }
}

TEST(Trace, MakesNewOnes) {
  SeededRandom random(1);
  const Trace trace = Trace::make(random);
  EXPECT_EQ(Trace::parse(trace.to_string()), trace);
  EXPECT_NE(Trace::make(random), trace);
}

TEST(Trace, HasAParentOnlyIfTheClientSentIt) {
  const std::string start = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-";
  for (const auto& [flags, is_sampled] :
       {std::pair{"00", false}, {"01", true}, {"02", false}, {"03", true}, {"0b", true}}) {
    const auto parent = parent_of(*Trace::parse(start + flags));
    ASSERT_TRUE(parent);
    EXPECT_EQ(parent->span_id, "00f067aa0ba902b7");
    EXPECT_EQ(parent->is_sampled, is_sampled) << flags;
  }
  SeededRandom random(1);
  EXPECT_FALSE(parent_of(*Trace::parse(Trace::make(random).to_string())));
  EXPECT_FALSE(parent_of(Trace()));
}

TEST(Trace, CanBeMissing) {
  EXPECT_EQ(Trace().to_string(), "");
  EXPECT_EQ(Trace().id(), "");
}

}  // namespace
}  // namespace zkp::base
