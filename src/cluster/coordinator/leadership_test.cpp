#include <future>

#include <gmock/gmock.h>

#include "cluster/coordinator/test_cluster.h"
#include "cluster/coordinator/test_consensus.h"
#include "cluster/rpc/test_peers.h"

// Tests changes of the leader: where workers connect, and which of their records survive.
namespace zkp::cluster::coordinator {
namespace {

using base::ErrorCode;
using std::chrono::milliseconds;

class LeadershipTest : public CoordinatorTest {
 protected:
  std::unique_ptr<Coordinator> start(CoordinatorOptions options = {}) {
    return start_on(connection_, consensus_, options);
  }
  static WorkerPtr connect_worker(Coordinator& coordinator, const std::string& worker) {
    return send_hello(coordinator, hello(worker));
  }
  static std::string next_redirect(const WorkerPtr& worker) {
    return worker->next(v1::Instruction::kRedirect).redirect().leader_address();
  }
  static base::Status drain(Coordinator& coordinator, const std::string& worker) {
    std::promise<base::Status> done;
    coordinator.administration().drain_worker(
        worker, [&](base::Status status) { done.set_value(std::move(status)); });
    return done.get_future().get();
  }
  bool wait_for_record(const std::string& worker, const consensus::WorkerRecord& record) {
    return base::eventually([&] {
      const auto agreement = consensus_.agreement();
      const auto found = agreement->workers.find(worker);
      return found != agreement->workers.end() && found->second == record;
    });
  }

  TestConsensus consensus_{"coordinator-1"};
};

// A fake second coordinator, which only describes its state.
class TestPeer final : rpc::FakeAdministration {
 public:
  explicit TestPeer(std::string id) : id_(std::move(id)) {
    description.set_coordinator_id(id_);
    description.set_role("follower");
    server_ =
        rpc::CoordinatorServer::start({.listen = "127.0.0.1:0"}, {sessions_, *this, *artifacts_})
            .value();
  }

  [[nodiscard]] consensus::Member member() const {
    return {
        .id = id_, .worker_address = "127.0.0.1:" + std::to_string(server_->port()), .voter = true};
  }
  void set_problem(const std::string& problem) {
    const std::lock_guard lock(mutex_);
    description.set_problem(problem);
  }
  void wait_until_asked(int times) {
    std::unique_lock lock(mutex_);
    const int until = asked_ + times;
    EXPECT_TRUE(changed_.wait_for(lock, base::kTestTimeout, [&] { return asked_ >= until; }));
  }

 private:
  v1::ClusterDescription describe() override {
    const std::lock_guard lock(mutex_);
    ++asked_;
    changed_.notify_all();
    return description;
  }

  const std::string id_;
  std::mutex mutex_;
  std::condition_variable changed_;
  int asked_ = 0;
  rpc::Leader sessions_;
  const std::unique_ptr<store::ArtifactStore> artifacts_ = store::make_memory_artifacts();
  std::unique_ptr<rpc::CoordinatorServer> server_;
};

class HandOverTest : public LeadershipTest {
 protected:
  HandOverTest() {
    connection_.heal();  // A random fault during the takeover would also cause a transfer.
    options_.watch = {.poll_interval = milliseconds(10),
                      .store_timeout = milliseconds(300),
                      .transfer_after = milliseconds(50),
                      .transfer_retry = milliseconds(50)};
    consensus_.set_members({{.id = "coordinator-1", .voter = true}, peer_.member()});
  }
  [[nodiscard]] static bool wait_for_problem(Coordinator& coordinator,
                                             const testing::Matcher<std::string>& problem) {
    return base::eventually(
        [&] { return problem.Matches(coordinator.administration().describe().problem()); });
  }
  [[nodiscard]] bool wait_for_transfer() const {
    return base::eventually([&] { return !consensus_.asked().empty(); }) &&
           consensus_.asked()[0] == "transfer coordinator-2";
  }

  TestPeer peer_{"coordinator-2"};
  CoordinatorOptions options_;
};

TEST_F(HandOverTest, ALeaderThatLosesTheStoreHandsOverToACoordinatorThatHasIt) {
  const auto coordinator = start(options_);
  consensus_.lead(1);
  wait_until_leading(*coordinator);
  EXPECT_TRUE(wait_for_problem(*coordinator, ""));
  connection_.cut();
  EXPECT_TRUE(wait_for_problem(*coordinator, testing::Ne("")));
  EXPECT_TRUE(wait_for_transfer());
  EXPECT_THAT(coordinator->cluster().problem, testing::HasSubstr("the store has not answered"));
}

TEST_F(HandOverTest, ALeaderThatCannotTakeOverHandsLeadershipOn) {
  connection_.set([](std::string_view call) {
    using Fault = store::FaultyStore::Fault;
    return call == "take_leadership" ? Fault::not_sent : Fault::none;
  });
  const auto coordinator = start(options_);
  consensus_.lead(1);
  EXPECT_TRUE(wait_for_transfer());
  EXPECT_THAT(coordinator->cluster().problem, testing::HasSubstr("could not take over"));
}

TEST_F(HandOverTest, ALeaderThatTheStoreRefusesHandsLeadershipOn) {
  ASSERT_TRUE(store_->take_leadership({7}).ok());
  const auto coordinator = start(options_);
  consensus_.lead(3);
  EXPECT_TRUE(wait_for_transfer());
}

TEST_F(HandOverTest, LeadershipStaysWhileNobodyHasTheStore) {
  peer_.set_problem("the store has not answered");
  const auto coordinator = start(options_);
  consensus_.lead(1);
  wait_until_leading(*coordinator);
  connection_.cut();
  peer_.wait_until_asked(3);
  EXPECT_THAT(consensus_.asked(), testing::IsEmpty());
  peer_.set_problem("");
  EXPECT_TRUE(wait_for_transfer());
}

TEST_F(HandOverTest, AFollowerSaysWhetherItIsAbleToLead) {
  const auto coordinator = start(options_);
  consensus_.follow(3, "coordinator-2", "host:9091");
  EXPECT_TRUE(wait_for_problem(*coordinator, ""));
  connection_.cut();
  EXPECT_TRUE(wait_for_problem(*coordinator, testing::Ne("")));
  connection_.heal();
  EXPECT_TRUE(wait_for_problem(*coordinator, ""));
}

// The machine's clock is an hour ahead of the store's.
TEST_F(LeadershipTest, TasksEndByTheStoresClock) {
  connection_.heal();
  connection_.set_clock_ahead(-std::chrono::hours(1));
  publish_key();
  store::Submission submission;
  submission.now = connection_.clock().read()->database_time;
  submission.id = task::TaskId::make(submission.now, random_);
  submission.statement.circuit = "test/1";
  submission.expected = expected_of("7");
  submission.options.deadline = std::chrono::minutes(10);
  ASSERT_TRUE(connection_.tasks().submit(submission, 100).ok());
  const auto coordinator = start();
  consensus_.lead(1);
  const WorkerPtr worker = connect_worker(*coordinator, "worker-1");
  EXPECT_EQ(next_assignment(worker).task_id(), submission.id.to_string())
      << task::name_of(find(submission.id).status);
}

TEST_F(LeadershipTest, AFollowerSendsWorkersToTheLeader) {
  const auto coordinator = start();
  consensus_.follow(3, "coordinator-2", "host:9091");
  const WorkerPtr worker = connect_worker(*coordinator, "worker-1");
  EXPECT_EQ(next_redirect(worker), "host:9091");
  worker->wait_until_closed();
}

TEST_F(LeadershipTest, AParkedWorkerIsRedirectedOnceALeaderIsKnown) {
  CoordinatorOptions options;
  options.wait_for_leader = std::chrono::hours(1);
  const auto coordinator = start(options);
  const WorkerPtr worker = connect_worker(*coordinator, "worker-1");
  consensus_.follow(3, "", "");
  consensus_.follow(4, "coordinator-2", "host:9091");
  EXPECT_EQ(next_redirect(worker), "host:9091");
}

TEST_F(LeadershipTest, AParkedWorkerIsWelcomedOnceThisNodeLeads) {
  publish_key();
  CoordinatorOptions options;
  options.wait_for_leader = std::chrono::hours(1);
  const auto coordinator = start(options);
  const WorkerPtr worker = connect_worker(*coordinator, "worker-1");
  consensus_.lead(4);
  EXPECT_EQ(worker->next(v1::Instruction::kWelcome).welcome().term(), 4U);
  submit();
  next_assignment(worker);
}

TEST_F(LeadershipTest, AWorkerDoesNotWaitForEverForALeader) {
  CoordinatorOptions options;
  options.wait_for_leader = milliseconds(20);
  const auto coordinator = start(options);
  const WorkerPtr worker = connect_worker(*coordinator, "worker-1");
  EXPECT_EQ(next_redirect(worker), "") << "others may know";
  worker->wait_until_closed();
}

TEST_F(LeadershipTest, ALeaderThatStepsDownRedirectsItsWorkers) {
  const auto coordinator = start();
  consensus_.lead(1);
  const WorkerPtr worker = connect_worker(*coordinator, "worker-1");
  worker->next(v1::Instruction::kWelcome);
  consensus_.follow(2, "coordinator-3", "host:9092");
  EXPECT_EQ(next_redirect(worker), "host:9092");
}

TEST_F(LeadershipTest, AQuarantineIsAgreedOnAndTheNextLeaderKeepsIt) {
  publish_key();
  auto coordinator = start();
  consensus_.lead(1);
  const WorkerPtr liar = connect_worker(*coordinator, "liar");
  liar->next(v1::Instruction::kWelcome);
  submit("7");
  const v1::AttemptRef ref = next_assignment(liar);
  succeed(*coordinator, liar, ref, prove(inputs_of("8")));
  liar->next(v1::Instruction::kAck);
  const std::string reason = "its public signals are not those of the request";
  EXPECT_TRUE(wait_for_record("liar", {.quarantined = true, .reason = reason}));
  coordinator.reset();

  TestConsensus other("coordinator-2");
  other.agree("liar", consensus_.agreement()->workers.at("liar"));
  const auto next = start_on(*store_, other);
  other.lead(2);
  const WorkerPtr again = connect_worker(*next, "liar"), honest = connect_worker(*next, "honest");
  again->next(v1::Instruction::kWelcome);
  EXPECT_EQ(next_assignment(honest).attempt(), ref.attempt() + 1);
  EXPECT_EQ(next->cluster().worker_counts.quarantined, 1U);
}

TEST_F(LeadershipTest, AFailedProposalIsRetried) {
  CoordinatorOptions options;
  options.scheduler.heartbeat = milliseconds(50);
  options.scheduler.heartbeats_missed = 1000;
  const auto coordinator = start(options);
  consensus_.set_outcome(base::Error{ErrorCode::unavailable, "leadership was lost"});
  consensus_.lead(1);
  const WorkerPtr worker = connect_worker(*coordinator, "worker-1");
  ASSERT_TRUE(base::eventually([&] { return consensus_.proposals() >= 2; }));
  consensus_.set_outcome({});
  EXPECT_TRUE(wait_for_record("worker-1", {}));
}

TEST_F(LeadershipTest, DrainIsAgreedOnAndThenToldToTheWorker) {
  publish_key();
  const auto coordinator = start();
  EXPECT_EQ(drain(*coordinator, "worker-1").error().code, ErrorCode::failed_precondition);
  consensus_.lead(1);
  const WorkerPtr worker = connect_worker(*coordinator, "worker-1");
  worker->next(v1::Instruction::kWelcome);
  EXPECT_EQ(drain(*coordinator, "worker-2").error().code, ErrorCode::not_found);

  consensus_.set_outcome(base::Error{ErrorCode::unavailable, "leadership was lost"});
  EXPECT_EQ(drain(*coordinator, "worker-1").error().code, ErrorCode::unavailable);
  EXPECT_EQ(coordinator->cluster().worker_counts.draining, 0U);

  consensus_.set_outcome({});
  EXPECT_TRUE(drain(*coordinator, "worker-1").ok());
  EXPECT_TRUE(consensus_.agreement()->workers.at("worker-1").draining);
  worker->next(v1::Instruction::kDrain);
  EXPECT_EQ(coordinator->cluster().worker_counts.draining, 1U);
}

TEST_F(LeadershipTest, AWorkerThatIsReleasedFromQuarantineGetsWorkAgain) {
  publish_key();
  consensus_.agree("worker-1", {.quarantined = true, .reason = "a wrong proof"});
  const auto coordinator = start();
  consensus_.lead(1);
  const WorkerPtr worker = connect_worker(*coordinator, "worker-1");
  worker->next(v1::Instruction::kWelcome);
  submit();
  std::promise<base::Status> released;
  coordinator->administration().release_worker(
      "worker-1", [&](base::Status status) { released.set_value(std::move(status)); });
  EXPECT_TRUE(released.get_future().get().ok());
  EXPECT_EQ(consensus_.agreement()->workers.at("worker-1"), consensus::WorkerRecord{});
  next_assignment(worker);
}

TEST_F(LeadershipTest, AWorkerCanBeReleasedWhileItIsStopped) {
  CoordinatorOptions options;
  options.scheduler.heartbeat = milliseconds(20);
  const auto coordinator = start(options);
  consensus_.lead(1);
  const WorkerPtr worker = connect_worker(*coordinator, "worker-1");
  worker->next(v1::Instruction::kWelcome);
  ASSERT_TRUE(base::eventually([&] { return coordinator->cluster().worker_counts.dead == 1; }));
  const auto release = [&](const std::string& id) {
    std::promise<base::Status> released;
    coordinator->administration().release_worker(
        id, [&](base::Status status) { released.set_value(std::move(status)); });
    return released.get_future().get();
  };
  EXPECT_TRUE(release("worker-1").ok());
  EXPECT_EQ(release("worker-2").error().code, ErrorCode::not_found);
}

TEST_F(LeadershipTest, AReplicatedDrainIsNotUndoneBeforeTheSchedulerGetsIt) {
  CoordinatorOptions options;
  options.scheduler.heartbeat = milliseconds(20);
  options.scheduler.heartbeats_missed = 10'000;
  options.scheduler.poll = milliseconds(20);
  const auto coordinator = start(options);
  consensus_.lead(1);
  const WorkerPtr worker = connect_worker(*coordinator, "worker-1");
  worker->next(v1::Instruction::kWelcome);
  ASSERT_TRUE(wait_for_record("worker-1", {}));

  consensus_.hold();
  std::promise<base::Status> drained;
  coordinator->administration().drain_worker(
      "worker-1", [&](base::Status status) { drained.set_value(std::move(status)); });
  ASSERT_TRUE(wait_for_record("worker-1", {.draining = true}));
  // Each tick compares the scheduler's records with the agreement.
  const std::uint64_t polls = coordinator->cluster().scheduler.poll_cycles;
  ASSERT_TRUE(
      base::eventually([&] { return coordinator->cluster().scheduler.poll_cycles >= polls + 5; }));
  EXPECT_TRUE(consensus_.agreement()->workers.at("worker-1").draining);
  consensus_.release();
  EXPECT_TRUE(drained.get_future().get().ok());
  worker->next(v1::Instruction::kDrain);
  EXPECT_TRUE(consensus_.agreement()->workers.at("worker-1").draining);
}

TEST_F(LeadershipTest, ChangesOfTheClusterGoToTheConsensus) {
  const auto coordinator = start();
  const auto done = [](const base::Status& status) { EXPECT_TRUE(status.ok()); };
  v1::CoordinatorAddress address;
  address.set_id("coordinator-4");
  coordinator->administration().add_coordinator(address, done);
  coordinator->administration().remove_coordinator("coordinator-1", done);
  coordinator->administration().transfer_leadership("coordinator-2", done);
  EXPECT_THAT(consensus_.asked(), testing::ElementsAre("add coordinator-4", "remove coordinator-1",
                                                       "transfer coordinator-2"));
}

TEST_F(LeadershipTest, AFollowerReportsTheReplicatedState) {
  const auto coordinator = start();
  consensus_.agree("liar", {.quarantined = true, .reason = "a wrong proof"});
  consensus_.follow(3, "coordinator-2", "host:9091");
  const v1::ClusterDescription description = coordinator->administration().describe();
  EXPECT_EQ(description.coordinator_id(), "coordinator-1");
  EXPECT_EQ(description.role(), "follower");
  EXPECT_EQ(description.leader_id(), "coordinator-2");
  ASSERT_EQ(description.workers_size(), 1);
  EXPECT_TRUE(description.workers(0).quarantined());
  EXPECT_EQ(description.workers(0).reason(), "a wrong proof");
  EXPECT_EQ(description.workers(0).state(), "");
}

TEST_F(LeadershipTest, AFailureOfTheConsensusIsReportedOnce) {
  std::promise<std::string> why;
  CoordinatorOptions options;
  options.on_failure = [&](const std::string& text) { why.set_value(text); };
  const auto coordinator = start(options);
  consensus_.fail("the disk is full");
  consensus_.fail("the disk is full");
  EXPECT_EQ(why.get_future().get(), "the disk is full");
}

}  // namespace
}  // namespace zkp::cluster::coordinator
