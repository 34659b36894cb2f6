#include "cluster/tracing/task_tracer.h"

#include <atomic>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cluster/store/memory/memory_store.h"
#include "cluster/store/testing/faulty_store.h"
#include "cluster/tracing/otlp/test_transport.h"

namespace zkp::cluster::tracing::task_tracer_test {
namespace {

using namespace std::chrono_literals;
using task::TaskId;

class Tracer : public testing::Test {
 protected:
  void start(base::Duration pause = 1ms, base::Duration max_flush = base::kTestTimeout) {
    tracer_.emplace(std::make_shared<otlp::Settings>(), collector_.transport(), faulty_.tasks(),
                    jitter_, otlp::ExporterTiming{.first_pause = pause, .max_flush = max_flush});
    subscription_ = store_->subscribe(std::bind_front(&TaskTracer::on_notification, &*tracer_));
  }
  TaskId submit(const std::string& flags = "01") {
    const store::Submission submission{
        .id = TaskId::make(now_, random_),
        .project = statement::kDefaultProject,
        .statement = {.circuit = "test/1"},
        .trace =
            *base::Trace::parse("00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-" + flags),
        .sealed_inputs = base::to_bytes("sealed"),
        .now = now_};
    return store_->tasks().submit(submission, 100).value().task.id;
  }
  std::string cancel(const TaskId& id) { return store_->tasks().cancel(id, now_)->id.to_string(); }
  void announce_unknown_task() {
    tracer_->on_notification({store::Notification::Kind::task_changed, TaskId::make(now_, random_),
                              task::Status::completed});
  }
  // Ends the tracer, and returns the ids of the tasks that it has exported.
  std::vector<std::string> stop() {
    subscription_.reset();
    tracer_.reset();
    std::vector<std::string> ids;
    for (const auto& batch : collector_.batches()) {
      for (const otlp::Span& span : batch) {
        if (span.name != "zkp.task") continue;
        ids.push_back(std::get<std::string>(span.attributes.at("zkp.task.id")));
      }
    }
    return ids;
  }

  const otlp::KeptLog log_;
  const base::Time now_ = base::from_unix_ms(1'795'465'280'000);
  base::SeededRandom random_{1}, jitter_{2};
  const std::unique_ptr<store::Store> store_ =
      store::make_memory_store({.notifications = store::Notifier::Delivery::at_once});
  store::FaultyStore faulty_{*store_};
  otlp::ScriptedCollector collector_;
  std::optional<TaskTracer> tracer_;
  std::unique_ptr<store::Store::Subscription> subscription_;
};

TEST_F(Tracer, ExportsTheSampledTasksThatEnd) {
  start();
  submit();
  cancel(submit("00"));
  const std::string sampled = cancel(submit());
  EXPECT_THAT(stop(), testing::ElementsAre(sampled));
}

TEST_F(Tracer, OutlastsAFailingStoreAndSkipsADeletedTask) {
  std::atomic<int> calls = 0;
  faulty_.set([&](std::string_view) {
    return ++calls <= 3 ? store::FaultyStore::Fault::not_sent : store::FaultyStore::Fault::none;
  });
  start();
  const std::string first = cancel(submit());
  announce_unknown_task();
  const std::string second = cancel(submit());
  ASSERT_TRUE(base::eventually([&] { return calls >= 6; }));
  EXPECT_THAT(stop(), testing::ElementsAre(first, second));
  EXPECT_THAT(log_.text(), testing::HasSubstr("Tasks were not traced"));
}

TEST_F(Tracer, HasABoundedQueueAndEndsWhileTheStoreIsDown) {
  faulty_.cut();
  start(24h, 0ms);
  for (std::size_t i = 0; i < TaskTracer::kMaxQueuedTasks + 2; ++i) announce_unknown_task();
  EXPECT_THAT(log_.text(), testing::HasSubstr("they end faster than the store returns them"));
  EXPECT_THAT(stop(), testing::IsEmpty());
}

}  // namespace
}  // namespace zkp::cluster::tracing::task_tracer_test
