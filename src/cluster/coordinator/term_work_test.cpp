#include <atomic>
#include <future>
#include <set>
#include <string>
#include <vector>

#include "cluster/coordinator/test_cluster.h"

namespace zkp::cluster::coordinator::term_work_test {
namespace {

// Tests that the leader batches its work, and that one failing or slow job delays no other.

using task::TaskId;
using Fault = store::FaultyStore::Fault;

TEST_F(CoordinatorTest, TasksThatWaitTogetherShareOneReadingOfTheirCircuit) {
  constexpr std::uint32_t kTasks = 20;
  publish_key();
  for (std::uint32_t i = 0; i < kTasks; ++i) submit();
  std::atomic<int> readings = 0;
  connection_.set([&](std::string_view call) {
    if (call == "find_circuit") ++readings;
    return Fault::none;
  });
  const auto coordinator = lead();
  const WorkerPtr worker = join(*coordinator, hello("worker-1", kTasks));
  for (std::uint32_t i = 0; i < kTasks; ++i) next_assignment(worker);
  EXPECT_EQ(readings, 1);
}

TEST_F(CoordinatorTest, AClaimThatAlwaysFailsHoldsUpNoOther) {
  struct Refusing final : store::FaultyStore {
    using FaultyStore::FaultyStore;
    base::Result<std::map<TaskId, base::Bytes>> claim(task::Term term,
                                                      const store::TaskStore::Claim& claim,
                                                      base::Time now) override {
      if (claim.id == refused) return base::Error{base::ErrorCode::data_loss, "its row is damaged"};
      return FaultyStore::claim(term, claim, now);
    }
    TaskId refused;
  } store(*store_);
  publish_key();
  std::set<std::string> others{submit().to_string()};
  store.refused = submit();
  others.insert(submit().to_string());
  consensus::Solo solo({.node_id = "coordinator-1", .address = "", .term = 1});
  const auto coordinator =
      Coordinator::start({}, {store, *artifacts_, solo, checker_, random_}).value();
  const WorkerPtr worker = join(*coordinator, hello("worker-1", 3));
  EXPECT_EQ((std::set{next_assignment(worker).task_id(), next_assignment(worker).task_id()}),
            others);
}

TEST_F(CoordinatorTest, AmongManyProofsAtOnceOnlyTheWrongOneIsRejected) {
  constexpr std::size_t kWorkers = 8, kLiar = 5;
  publish_key();
  const auto coordinator = lead();
  std::vector<WorkerPtr> workers;
  std::vector<v1::AttemptRef> refs;
  for (std::size_t i = 0; i < kWorkers; ++i) {
    workers.push_back(join(*coordinator, hello("worker-" + std::to_string(i))));
    submit("7");
    refs.push_back(next_assignment(workers.back()));
  }
  const task::JsonProof right = prove(inputs_of("7"));
  const task::JsonProof wrong{prove(inputs_of("8")).proof_json, right.public_signals_json};
  for (std::size_t i = 0; i < kWorkers; ++i) {
    succeed(*coordinator, workers[i], refs[i], i == kLiar ? wrong : right);
  }
  for (std::size_t i = 0; i < kWorkers; ++i) {
    workers[i]->next(v1::Instruction::kAck);
    EXPECT_EQ(find(TaskId::parse(refs[i].task_id()).value()).status == task::Status::completed,
              i != kLiar);
  }
  EXPECT_EQ(coordinator->cluster().worker_counts.quarantined, 1U);
}

TEST_F(CoordinatorTest, AProofThatOvertakesTheWriteOfItsStartKeepsThatStart) {
  std::promise<void> is_writing, may_go_on;
  connection_.set([&, go_on = may_go_on.get_future().share()](std::string_view call) {
    if (call == "start") {
      is_writing.set_value();
      go_on.wait_for(base::kTestTimeout);
    }
    return Fault::none;
  });
  publish_key();
  const auto coordinator = lead();
  const WorkerPtr worker = join(*coordinator, hello("worker-1"));
  const TaskId id = submit();
  const v1::AttemptRef ref = next_assignment(worker);
  v1::WorkerEvent started;
  *started.mutable_started()->mutable_ref() = ref;
  send_event(*coordinator, worker, started);
  ASSERT_EQ(is_writing.get_future().wait_for(base::kTestTimeout), std::future_status::ready);
  succeed(*coordinator, worker, ref, prove(inputs_of("7")));
  wait_for(id, task::Status::completed);
  EXPECT_TRUE(find(id).started_at.has_value());
  may_go_on.set_value();
}

TEST_F(CoordinatorTest, ARemovalOfFilesThatHangsDelaysNeitherTasksNorTheirRemoval) {
  std::promise<void> hangs, may_go_on;
  connection_.set([&, go_on = may_go_on.get_future().share()](std::string_view call) {
    if (call == "files_of_circuits") {
      hangs.set_value();
      go_on.wait_for(base::kTestTimeout);
    }
    return Fault::none;
  });
  publish_key();
  const TaskId old = submit();
  ASSERT_TRUE(store_->tasks().cancel(old, clock_.now() - std::chrono::days(31)).ok());
  ASSERT_TRUE(store_->tasks().cancel(submit(), clock_.now()).ok());  // The network has run since.
  const auto coordinator = lead();
  ASSERT_EQ(hangs.get_future().wait_for(base::kTestTimeout), std::future_status::ready);

  const WorkerPtr worker = join(*coordinator, hello("worker-1"));
  const TaskId id = submit();
  succeed(*coordinator, worker, next_assignment(worker), prove(inputs_of("7")));
  wait_for(id, task::Status::completed);
  ASSERT_TRUE(base::eventually([&] { return !store_->tasks().find(old).ok(); }));
  may_go_on.set_value();
}

}  // namespace
}  // namespace zkp::cluster::coordinator::term_work_test
