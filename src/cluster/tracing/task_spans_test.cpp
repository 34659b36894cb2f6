#include "cluster/tracing/task_spans.h"

#include <set>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace zkp::cluster::tracing::task_spans_test {
namespace {

using otlp::Span;
using testing::ElementsAre;

const std::string kTraceId = "4bf92f3577b34da6a3ce929d0e0e4736", kCaller = "00f067aa0ba902b7";

base::Time at(std::int64_t ms) { return base::from_unix_ms(ms); }

class TaskSpans : public testing::Test {
 protected:
  task::TaskRecord submitted(std::int64_t ms = 100) {
    return {.task = {.id = task::TaskId::make(at(100), random_),
                     .project = {"shop"},
                     .statement = {.circuit = "shop:vote@2"},
                     .trace = *base::Trace::parse("00-" + kTraceId + "-" + kCaller + "-01"),
                     .created_at = at(ms),
                     .not_before = at(ms)}};
  }
  void claim(std::int64_t ms) {
    ASSERT_EQ(task::claim(record_, record_.task.attempt.next(), {"worker-1"}, {1}, at(ms)),
              task::Outcome::applied);
  }
  void release(std::int64_t ms, const std::optional<task::Failure>& failure = {}) {
    task::release(record_, record_.task.attempt, {.not_before = at(0), .failure = failure}, {1},
                  at(ms));
  }
  void complete(std::uint64_t attempt, std::int64_t ms) {
    task::complete(record_, {attempt}, {"SECRET proof", "SECRET signals"}, {}, at(ms));
  }
  [[nodiscard]] std::vector<Span> spans() const { return spans_of(record_.task, record_.attempts); }
  [[nodiscard]] std::vector<std::string> outline() const {
    std::vector<std::string> lines;
    for (const Span& span : spans()) {
      lines.push_back(fmt::format("{} {}-{}{}{}", span.name, base::to_unix_ms(span.start),
                                  base::to_unix_ms(span.end), span.error.empty() ? "" : " ",
                                  span.error));
    }
    return lines;
  }

  base::SeededRandom random_{1};
  task::TaskRecord record_ = submitted();
};

TEST_F(TaskSpans, ShowTheStagesOfTheAttemptThatMadeTheProof) {
  using std::chrono::milliseconds;
  claim(110);
  task::start(record_, {1}, at(112));
  const task::Stages stages{.key = milliseconds(3),
                            .witness = milliseconds(5),
                            .proof = milliseconds(60),
                            .verification = milliseconds(2),
                            .is_key_prepared = true};
  task::complete(record_, {1}, {}, {}, at(190), stages);
  EXPECT_THAT(outline(), ElementsAre("zkp.task 100-190", "zkp.wait 100-110", "zkp.attempt 110-190",
                                     "zkp.key 112-115", "zkp.witness 115-120", "zkp.proof 120-180",
                                     "zkp.verification 180-182", "zkp.storing 182-190"));
  const std::vector<Span> all = spans();
  EXPECT_EQ(all[3].parent_id, all[2].span_id);
  EXPECT_TRUE(std::get<bool>(all[2].attributes.at("zkp.key.prepared")));
}

TEST_F(TaskSpans, ShowEachWaitAndAttemptUnderTheCallersSpan) {
  claim(110);
  release(120, task::Failure{task::FailureCode::out_of_memory, "SECRET message"});
  claim(130);
  release(131, task::Failure{task::FailureCode::declined, ""});
  claim(140);
  complete(3, 190);
  EXPECT_THAT(outline(),
              ElementsAre("zkp.task 100-190", "zkp.wait 100-110",
                          "zkp.attempt 110-120 out_of_memory", "zkp.wait 120-130",
                          "zkp.attempt 130-131", "zkp.wait 131-140", "zkp.attempt 140-190"));
  const std::vector<Span> all = spans();
  for (const Span& span : all) {
    EXPECT_EQ(span.trace_id, kTraceId);
    EXPECT_EQ(span.parent_id, span.name == "zkp.task" ? kCaller : all[0].span_id);
  }
  EXPECT_EQ(all[0].attributes, (otlp::Attributes{{"zkp.task.id", record_.task.id.to_string()},
                                                 {"zkp.task.status", "completed"},
                                                 {"zkp.task.priority", 5},
                                                 {"zkp.task.attempts", 3},
                                                 {"zkp.task.input_kind", "signals"},
                                                 {"zkp.project", "shop"},
                                                 {"zkp.circuit", "vote@2"}}));
  EXPECT_EQ(all[2].attributes, (otlp::Attributes{{"zkp.attempt.number", 1},
                                                 {"zkp.attempt.outcome", "out_of_memory"},
                                                 {"zkp.worker.id", "worker-1"}}));
}

TEST_F(TaskSpans, HaveOnlyTheCodeOfAFailure) {
  claim(110);
  task::fail(record_, {1}, {task::FailureCode::unsatisfied, "SECRET message"}, at(120));
  EXPECT_THAT(outline(), ElementsAre("zkp.task 100-120 unsatisfied", "zkp.wait 100-110",
                                     "zkp.attempt 110-120 unsatisfied"));
  for (const Span& span : spans()) {
    EXPECT_THAT(testing::PrintToString(span.attributes),
                testing::Not(testing::HasSubstr("SECRET")));
  }
}

TEST_F(TaskSpans, EndWithAWaitIfTheTaskEndsInTheQueue) {
  task::cancel(record_, at(150));
  EXPECT_THAT(outline(), ElementsAre("zkp.task 100-150", "zkp.wait 100-150"));
  record_ = submitted();
  claim(110);
  release(120);
  task::cancel(record_, at(150));
  EXPECT_THAT(outline(), ElementsAre("zkp.task 100-150", "zkp.wait 100-110",
                                     "zkp.attempt 110-120 released", "zkp.wait 120-150"));
}

TEST_F(TaskSpans, OverlapIfAnOldAttemptDeliversTheProof) {
  claim(110);
  release(120);
  claim(130);
  complete(1, 150);
  EXPECT_THAT(outline(), ElementsAre("zkp.task 100-150", "zkp.wait 100-110", "zkp.attempt 110-150",
                                     "zkp.attempt 130-150"));
}

TEST_F(TaskSpans, BeginATraceIfTheCallerHasSentNone) {
  task::cancel(record_, at(150));
  record_.task.trace = *base::Trace::parse("00-" + kTraceId + "-" + kCaller + "-00");
  EXPECT_FALSE(is_sampled(record_.task, {}));
  record_.task.trace = base::Trace::make(random_);
  EXPECT_TRUE(is_sampled(record_.task, {}));
  EXPECT_EQ(spans()[0].trace_id, record_.task.trace.id());
  EXPECT_EQ(spans()[0].parent_id, "");
  record_.task.trace = {};
  EXPECT_TRUE(is_sampled(record_.task, {}));
  EXPECT_THAT(spans()[0].trace_id, testing::MatchesRegex("[0-9a-f]{32}"));
}

TEST_F(TaskSpans, HaveUniqueStableIdsAndNestWhateverTheClocksSay) {
  const auto any_time = [&] { return static_cast<std::int64_t>(1 + random_.next_u64() % 1000); };
  std::set<std::string> ids;
  for (int round = 0; round < 200; ++round) {
    record_ = submitted(any_time());
    for (int attempt = 0; attempt < round % 4; ++attempt) {
      claim(any_time());
      release(any_time());
    }
    task::cancel(record_, at(any_time()));
    const std::vector<Span> all = spans();
    EXPECT_EQ(all, spans());
    for (const Span& span : all) {
      EXPECT_TRUE(ids.insert(span.span_id).second);
      EXPECT_TRUE(all[0].start <= span.start && span.start <= span.end && span.end <= all[0].end);
    }
  }
}

}  // namespace
}  // namespace zkp::cluster::tracing::task_spans_test
