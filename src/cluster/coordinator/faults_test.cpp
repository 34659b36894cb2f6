#include <atomic>

#include <fmt/format.h>

#include "cluster/coordinator/test_cluster.h"
#include "cluster/store/testing/faulty_store.h"

// Tests leaders that stop at the worst moment, workers that misbehave, and lost store answers.
namespace zkp::cluster::coordinator {
namespace {

using task::Status;

class FaultsTest : public CoordinatorTest {
 protected:
  FaultsTest() {
    quick_.scheduler.heartbeat = std::chrono::milliseconds(700);
    publish_key();
  }

  static v1::Hello hello_with_finished(const std::string& worker, const v1::AttemptRef& ref) {
    v1::Hello again = hello(worker);
    *again.add_finished() = ref;
    return again;
  }
  static void send_heartbeat(Coordinator& coordinator, const WorkerPtr& worker) {
    v1::WorkerEvent event;
    event.mutable_heartbeat();
    send_event(coordinator, worker, std::move(event));
  }
  // Returns the worker and the outcome of each attempt: "worker-1 completed; worker-2 superseded".
  std::string history(const task::TaskId& id) {
    std::string text;
    const auto records = store_->tasks().attempts_of(id);
    EXPECT_TRUE(records.ok());
    for (const auto& record : *records) {
      text += (text.empty() ? "" : "; ") + record.worker.value + " " +
              (record.ended_at ? record.outcome : "runs");
    }
    return text;
  }

  void complete_tasks(std::size_t count, store::FaultRates rates,
                      const CoordinatorOptions& options);

  CoordinatorOptions quick_;                             // With these options, leases expire soon.
  const task::JsonProof proof_ = prove(inputs_of("7"));  // Proving precedes any lease.
};

// --- A leader that stops between a worker's Succeeded and its own Ack ---------------------------

TEST_F(FaultsTest, AProofThatNoLeaderStoredIsNotMadeAgain) {
  auto first = lead(1);
  const WorkerPtr before = join(*first, hello("worker-1"));
  const auto id = submit("7");
  const v1::AttemptRef ref = next_assignment(before);
  start(*first, before, ref);
  wait_for(id, Status::running);
  first->stop();  // The proof therefore reaches no leader.

  const auto second = lead(2);
  const WorkerPtr idle = join(*second, hello("worker-2"));
  const WorkerPtr after = join(*second, hello_with_finished("worker-1", ref));
  const auto next = submit("8");
  EXPECT_EQ(next_assignment(idle).task_id(), next.to_string())
      << "the task whose proof is there was given to somebody else";
  succeed(*second, after, ref, proof_);
  EXPECT_EQ(after->next(v1::Instruction::kAck).ack().ref().task_id(), id.to_string());
  EXPECT_EQ(find(id).status, Status::completed);
  EXPECT_EQ(history(id), "worker-1 completed");
}

TEST_F(FaultsTest, AProofThatItsLeaderStoredAndDidNotAcknowledgeIsNotMadeAgain) {
  auto first = lead(1);
  const WorkerPtr before = join(*first, hello("worker-1"));
  const auto id = submit("7");
  const v1::AttemptRef ref = next_assignment(before);
  succeed(*first, before, ref, proof_);
  const std::string stored = wait_for(id, Status::completed).proof->proof_json;
  first->stop();  // The Ack is lost.

  const auto second = lead(2);
  const WorkerPtr after = join(*second, hello_with_finished("worker-1", ref));
  succeed(*second, after, ref, proof_);
  after->next(v1::Instruction::kAck);
  EXPECT_EQ(find(id).proof->proof_json, stored);
  EXPECT_EQ(history(id), "worker-1 completed");
}

// --- Misbehaving workers ------------------------------------------------------------------------

TEST_F(FaultsTest, AProofFromAWorkerDeclaredDeadCompletesItsTask) {
  const auto coordinator = lead(1, quick_);
  const WorkerPtr silent = join(*coordinator, hello("silent"));
  const auto id = submit("7");
  const v1::AttemptRef ref = next_assignment(silent);
  start(*coordinator, silent, ref);
  silent->wait_until_closed();  // The worker has sent no heartbeat.

  const WorkerPtr other = join(*coordinator, hello("other"));
  const v1::AttemptRef again = next_assignment(other);
  EXPECT_EQ(again.attempt(), 2U);
  const WorkerPtr back = join(*coordinator, hello_with_finished("silent", ref));
  succeed(*coordinator, back, ref, proof_);
  back->next(v1::Instruction::kAck);
  EXPECT_EQ(other->next(v1::Instruction::kCancel).cancel().ref().attempt(), 2U);
  EXPECT_EQ(find(id).status, Status::completed);
  EXPECT_EQ(find(id).failures, 0);
  EXPECT_EQ(history(id), "silent completed; other superseded");
}

TEST_F(FaultsTest, AnAttemptThatNoHeartbeatNamesGoesElsewhere) {
  const auto coordinator = lead(1, quick_);
  const WorkerPtr forgetful = join(*coordinator, hello("forgetful"));
  const auto id = submit("7");
  start(*coordinator, forgetful, next_assignment(forgetful));
  wait_for(id, Status::running);
  const WorkerPtr other = join(*coordinator, hello("other"));
  // The first worker's heartbeats do not mention its attempt.
  const auto until = std::chrono::steady_clock::now() + base::kTestTimeout;
  while (find(id).status == Status::running && std::chrono::steady_clock::now() < until) {
    send_heartbeat(*coordinator, forgetful);
    send_heartbeat(*coordinator, other);
    std::unique_lock lock(mutex_);
    store_changed_.wait_for(lock, std::chrono::milliseconds(20));
  }
  EXPECT_EQ(forgetful->next(v1::Instruction::kCancel).cancel().ref().attempt(), 1U);
  EXPECT_EQ(next_assignment(other).attempt(), 2U);
  EXPECT_EQ(find(id).failures, 0);
}

TEST_F(FaultsTest, AWorkerThatAnswersGarbageIsCutOff) {
  v1::WorkerEvent no_id, no_attempt, no_circuit, nothing;
  no_id.mutable_succeeded()->mutable_ref()->set_task_id("\xff\xfe");
  no_attempt.mutable_failed()->mutable_ref()->set_task_id("01932c07-21e8-7cc3-98c4-dc0c0c07398f");
  no_circuit.mutable_setup_succeeded()->set_circuit_id("../../etc/passwd\n");
  CoordinatorOptions patient;
  patient.scheduler.heartbeat = std::chrono::hours(1);  // Silence then closes no connection.
  const auto coordinator = lead(1, patient);
  for (const v1::WorkerEvent& garbage : {no_id, no_attempt, no_circuit, nothing}) {
    const WorkerPtr faulty = join(*coordinator, hello("mad"));
    send_event(*coordinator, faulty, garbage);
    faulty->wait_until_closed();
    coordinator->sessions().on_closed(faulty);
  }
  const WorkerPtr other = join(*coordinator, hello("other"));
  const auto id = submit("7");
  EXPECT_EQ(next_assignment(other).task_id(), id.to_string());
}

TEST_F(FaultsTest, AnotherTasksProofQuarantinesItsWorkerAndBothTasksGoElsewhere) {
  const auto coordinator = lead();
  const WorkerPtr liar = join(*coordinator, hello("liar", 2));
  const auto first = submit("7");
  const v1::AttemptRef ref = next_assignment(liar);
  const auto second = submit("8");
  const v1::AttemptRef kept = next_assignment(liar);
  start(*coordinator, liar, kept);
  wait_for(second, Status::running);
  succeed(*coordinator, liar, ref, prove(inputs_of("8")));
  EXPECT_EQ(liar->next(v1::Instruction::kCancel).cancel().ref().task_id(), second.to_string());
  wait_for(second, Status::pending);
  EXPECT_EQ(coordinator->cluster().worker_counts.quarantined, 1U);

  const WorkerPtr honest = join(*coordinator, hello("honest", 2));
  for (int i = 0; i < 2; ++i) {
    const v1::AttemptRef again = next_assignment(honest);
    const bool is_first = again.task_id() == first.to_string();
    succeed(*coordinator, honest, again, prove(inputs_of(is_first ? "7" : "8")));
  }
  EXPECT_EQ(wait_for(first, Status::completed).worker.value, "honest");
  EXPECT_EQ(wait_for(second, Status::completed).worker.value, "honest");
  EXPECT_EQ(find(second).failures, 0) << "it only had the wrong neighbour";

  // After the liar has reconnected, it is still quarantined and gets no task.
  const WorkerPtr again = join(*coordinator, hello("liar", 2));
  const auto third = submit("9");
  EXPECT_EQ(next_assignment(honest).task_id(), third.to_string());
}

// --- Lost answers of the store ------------------------------------------------------------------

TEST_F(FaultsTest, ATaskWhoseAssignmentWasRecordedWithoutAnAnswerReachesItsWorker) {
  using Fault = store::FaultyStore::Fault;
  const auto claims = std::make_shared<std::atomic<int>>(0);
  connection_.set([claims](std::string_view call) {
    return call == "claim" && claims->fetch_add(1) == 0 ? Fault::answer_lost : Fault::none;
  });
  const auto coordinator = lead();
  const WorkerPtr worker = join(*coordinator, hello("worker-1"));
  const auto id = submit("7");
  const v1::AttemptRef ref = next_assignment(worker);
  EXPECT_EQ(ref.task_id(), id.to_string());
  EXPECT_EQ(ref.attempt(), 1U);
  EXPECT_GE(*claims, 2);
}

// A fake worker that answers each assignment at once, always with the same proof.
class QuickWorker final : public rpc::Session, public std::enable_shared_from_this<QuickWorker> {
 public:
  QuickWorker(Coordinator& coordinator, task::JsonProof proof)
      : coordinator_(coordinator), proof_(std::move(proof)) {}

  void send_event(v1::WorkerEvent event) {
    coordinator_.sessions().on_event(shared_from_this(), std::move(event));
  }
  void send(v1::Instruction instruction) override {
    if (!instruction.has_assign()) return;
    const v1::AttemptRef& ref = instruction.assign().ref();
    v1::WorkerEvent started, succeeded;
    *started.mutable_started()->mutable_ref() = ref;
    *succeeded.mutable_succeeded()->mutable_ref() = ref;
    succeeded.mutable_succeeded()->set_proof_json(proof_.proof_json);
    succeeded.mutable_succeeded()->set_public_signals_json(proof_.public_signals_json);
    send_event(std::move(started));
    send_event(std::move(succeeded));
  }
  void close() override { closed_ = true; }
  [[nodiscard]] std::string peer() const override { return "test"; }
  [[nodiscard]] bool closed() const { return closed_; }

 private:
  Coordinator& coordinator_;
  const task::JsonProof proof_;
  std::atomic<bool> closed_ = false;
};

// Runs `count` tasks while the store has faults, and expects each to be completed exactly once.
void FaultsTest::complete_tasks(std::size_t count, store::FaultRates rates,
                                const CoordinatorOptions& options) {
  constexpr std::size_t kAtATime = 500;
  connection_.set(store::random_faults(std::move(rates), 1));
  const auto coordinator = lead(1, options);
  std::vector<std::shared_ptr<QuickWorker>> workers;
  for (int i = 0; i < 4; ++i) {
    workers.push_back(std::make_shared<QuickWorker>(*coordinator, proof_));
    v1::WorkerEvent event;
    *event.mutable_hello() = hello(fmt::format("worker-{}", i), 8);
    workers.back()->send_event(std::move(event));
  }
  using Clock = std::chrono::steady_clock;
  std::vector<task::TaskId> ids;
  const auto until = Clock::now() + base::kTestTimeout;
  while (true) {
    const auto counts = store_->tasks().counts();
    ASSERT_TRUE(counts.ok());
    if (counts->completed == count) break;
    ASSERT_LT(Clock::now(), until) << counts->completed << " of " << count << " tasks are done, "
                                   << counts->assigned + counts->running << " are in flight";
    for (std::size_t i = counts->pending; i < kAtATime && ids.size() < count; ++i) {
      ids.push_back(submit("7"));
    }
    for (const auto& worker : workers) {
      ASSERT_FALSE(worker->closed());
      v1::WorkerEvent event;
      event.mutable_heartbeat();
      worker->send_event(std::move(event));
    }
    std::unique_lock lock(mutex_);
    store_changed_.wait_for(lock, std::chrono::milliseconds(100));
  }
  for (const auto& id : ids) {
    const auto attempts = store_->tasks().attempts_of(id);
    ASSERT_TRUE(attempts.ok());
    EXPECT_EQ(std::ranges::count(*attempts, "completed", &task::AttemptRecord::outcome), 1);
    EXPECT_EQ(find(id).failures, 0);
  }
}

TEST_F(FaultsTest, OneLostAnswerInFiftyStrandsNoTask) {
  // The leader would find a stranded task when a lease expires, when it compares its attempts with
  // the store's, and after a lost claim. This test rules out all three.
  CoordinatorOptions options;
  options.scheduler.heartbeat = std::chrono::hours(1);
  options.scheduler.compare = std::chrono::hours(1);
  complete_tasks(1000, {.answer_lost = 0.02, .spared = {"claim"}}, options);
}

TEST_F(FaultsTest, LostClaimsStrandNoTask) {
  complete_tasks(1000, {.not_sent = 0.01, .answer_lost = 0.02, .delayed = 0.02}, {});
}

}  // namespace
}  // namespace zkp::cluster::coordinator
