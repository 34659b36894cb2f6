#include "cluster/tracing/otlp/exporter.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cluster/tracing/otlp/test_transport.h"

namespace zkp::cluster::tracing::otlp::exporter_test {
namespace {

using namespace std::chrono_literals;
using testing::SizeIs;

class SpanExporter : public testing::Test {
 protected:
  void start(base::Duration max_flush = base::kTestTimeout) {
    exporter_.emplace(settings_, collector_.transport(), random_,
                      ExporterTiming{.first_pause = 1ms, .max_flush = max_flush});
  }
  void add(std::size_t count) { exporter_->add(std::vector<Span>(count)); }
  // Ends the exporter, and returns its log.
  std::string stop() {
    exporter_.reset();
    return log_.text();
  }

  const KeptLog log_;
  Settings settings_{.endpoint = {.origin = "http://c"},
                     .batch_timeout = 24h,
                     .batch_delay = 24h,
                     .max_queued_spans = 10,
                     .max_batch_spans = 4};
  base::SeededRandom random_{1};
  ScriptedCollector collector_;
  std::optional<Exporter> exporter_;
};

TEST_F(SpanExporter, SendsFullBatchesAtOnceAndTheRestAtItsEnd) {
  start();
  add(9);
  ASSERT_TRUE(collector_.gets(2));
  EXPECT_EQ(stop(), "");
  EXPECT_THAT(collector_.batches(), testing::ElementsAre(SizeIs(4), SizeIs(4), SizeIs(1)));
}

TEST_F(SpanExporter, SendsASmallBatchAfterTheDelay) {
  settings_.batch_delay = 1ms;
  start();
  add(1);
  EXPECT_TRUE(collector_.gets(1));
}

TEST_F(SpanExporter, RetriesTransientFailuresAndLogsFewLines) {
  for (int i = 0; i < 5; ++i) collector_.answer({.failure = "down", .is_retryable = true});
  start();
  add(4);
  EXPECT_EQ(stop(),
            "Requests with spans have failed: http://c: down count=1\n"
            "Requests with spans have failed: http://c: down count=4\n");
  EXPECT_THAT(collector_.batches(), SizeIs(6));
}

TEST_F(SpanExporter, DoesNotRepeatWhatTheCollectorRefuses) {
  collector_.answer({.failure = "HTTP status 400"});
  collector_.answer({.rejected_spans = 3});
  start();
  add(8);
  EXPECT_EQ(stop(),
            "Spans were dropped: http://c: HTTP status 400 count=4\n"
            "Spans were dropped: the collector has rejected them count=3\n");
  EXPECT_THAT(collector_.batches(), SizeIs(2));
}

TEST_F(SpanExporter, WaitsAsLongAsTheCollectorAsksAndGivesUpAfterTheTimeout) {
  settings_.batch_timeout = 10ms;
  collector_.answer({.failure = "busy", .is_retryable = true, .retry_after = 50ms});
  start();
  const auto before = std::chrono::steady_clock::now();
  add(5);
  EXPECT_THAT(stop(), testing::HasSubstr("Spans were dropped: http://c: busy count=4"));
  EXPECT_GE(std::chrono::steady_clock::now() - before, 50ms);
  EXPECT_THAT(collector_.batches(), testing::ElementsAre(SizeIs(4), SizeIs(1)));
}

TEST_F(SpanExporter, NeitherBlocksNorGrowsWhileTheCollectorHangs) {
  collector_.hang();
  start(1ms);
  add(4);
  ASSERT_TRUE(collector_.gets(1));
  for (int i = 0; i < 1000; ++i) add(3);
  EXPECT_EQ(stop(),
            "Spans were dropped: the queue of OTEL_BSP_MAX_QUEUE_SIZE is full count=3\n"
            "Spans were dropped: the program stops count=3001\n");
  EXPECT_THAT(collector_.batches(), SizeIs(1));
}

TEST_F(SpanExporter, EndsDuringAPause) {
  collector_.answer({.failure = "busy", .is_retryable = true, .retry_after = 24h});
  start(1ms);
  add(4);
  ASSERT_TRUE(collector_.gets(1));
  EXPECT_THAT(stop(), testing::HasSubstr("count=4"));
}

}  // namespace
}  // namespace zkp::cluster::tracing::otlp::exporter_test
