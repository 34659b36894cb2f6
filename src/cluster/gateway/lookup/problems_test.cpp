#include "cluster/gateway/lookup/problems.h"

#include <gmock/gmock.h>

namespace zkp::cluster::gateway {
namespace {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr std::uint64_t kGib = std::uint64_t{1} << 30;

class ProblemsTest : public testing::Test {
 protected:
  // The initial state is a network without problems.
  ProblemsTest() {
    state_.cluster.leader = {"coordinator-1"};
    for (const char* id : {"coordinator-1", "coordinator-2", "coordinator-3"}) {
      state_.cluster.coordinators.push_back({.id = id,
                                             .address = "10.0.0.1:9090",
                                             .role = CoordinatorRole::follower,
                                             .version = "0.2.0"});
      state_.clocks.push_back({id, 1500ms});
      state_.cluster.certificates.push_back({id, kNow + 31 * 24h});
    }
    for (const char* id : {"worker-1", "worker-2"}) {
      state_.cluster.workers.push_back({.id = id,
                                        .version = "0.1.0",
                                        .state = WorkerState::active,
                                        .slots = 4,
                                        .memory_bytes = 8 * kGib});
    }
    state_.cluster.workers[1].memory_bytes = 16 * kGib;
    state_.tasks.pending = 89;
    state_.max_pending = 100;
    state_.now = kNow;
    state_.gateway_version = "0.2.0";
  }
  // Returns the problems in the form "error no_worker: MESSAGE ADVICE".
  std::vector<std::string> problems() {
    std::vector<std::string> found;
    for (const Problem& problem : find_problems(state_)) {
      EXPECT_THAT(problem.message, testing::EndsWith("."));
      EXPECT_THAT(problem.advice, testing::EndsWith("."));
      found.push_back(std::string(name_of(problem.severity)) + " " + problem.code + ": " +
                      problem.message + " " + problem.advice);
    }
    return found;
  }
  ClusterState::Worker& worker(std::size_t index) { return state_.cluster.workers.at(index); }
  ClusterState::Coordinator& coordinator(std::size_t index) {
    return state_.cluster.coordinators.at(index);
  }

  static constexpr base::Time kNow{1'800'000'000s};  // The date is 2027-01-15.
  NetworkState state_;
};

TEST_F(ProblemsTest, AHealthyNetworkHasNone) { EXPECT_THAT(problems(), IsEmpty()); }

TEST_F(ProblemsTest, NoLeader) {
  state_.cluster.leader.reset();
  coordinator(0).role = coordinator(1).role = CoordinatorRole::unreachable;
  for (auto& worker : state_.cluster.workers) worker.state = WorkerState::unknown;
  EXPECT_THAT(problems(),
              ElementsAre(AllOf(HasSubstr("error no_leader: "),
                                HasSubstr("1 of 3 coordinators answer, and a leader needs 2"),
                                HasSubstr("`zkp cluster status`")),
                          HasSubstr("warning coordinator_unreachable: coordinator-1"),
                          HasSubstr("warning coordinator_unreachable: coordinator-2")));
}

TEST_F(ProblemsTest, NoCoordinatorAnswers) {
  state_.cluster = {};
  EXPECT_THAT(problems(), ElementsAre(HasSubstr("error no_leader: No coordinator answers")));
  state_.cluster.certificates = {{"gateway-1", kNow}};
  EXPECT_THAT(problems(), ElementsAre(HasSubstr("certificate_expires"), HasSubstr("no_leader")))
      << "the cause comes first";
}

TEST_F(ProblemsTest, TheLeaderIsNotAbleToAct) {
  coordinator(0).problem = state_.cluster.leader->problem = "the store has not answered";
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("error leader_unable: coordinator-1 leads"),
                                            HasSubstr("the store has not answered"),
                                            HasSubstr("`zkp cluster transfer`"))));
}

TEST_F(ProblemsTest, AnotherCoordinatorCouldNotLead) {
  coordinator(1).problem = "the store has not answered";
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("warning leader_unable: coordinator-2"),
                                            HasSubstr("the store has not answered"))));
}

TEST_F(ProblemsTest, ACoordinatorHasNoVote) {
  coordinator(1).problem = "it is a standby";
  coordinator(1).problem_is_of_raft = true;
  state_.cluster.without_vote = {{"coordinator-2", "it is a standby"}};
  EXPECT_THAT(problems(),
              ElementsAre(AllOf(HasSubstr("warning coordinator_without_vote: coordinator-2"),
                                HasSubstr("it is a standby"))));
  state_.cluster.leader.reset();
  state_.cluster.coordinators.clear();
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("error no_leader: No coordinator leads"),
                                            HasSubstr("coordinator-2: it is a standby"))));
}

TEST_F(ProblemsTest, ACoordinatorIsUnreachable) {
  coordinator(2).role = CoordinatorRole::unreachable;
  EXPECT_THAT(problems(),
              ElementsAre(AllOf(HasSubstr("warning coordinator_unreachable: coordinator-3"),
                                HasSubstr("10.0.0.1:9090"),
                                HasSubstr("`zkp cluster remove coordinator-3`"))));
}

TEST_F(ProblemsTest, AConnectionWasRejected) {
  coordinator(0).rejections = {"zkp://worker/worker-3: the certificate has expired"};
  EXPECT_THAT(problems(),
              ElementsAre(AllOf(HasSubstr("warning connection_rejected: coordinator-1 "),
                                HasSubstr("worker-3: the certificate has expired"))));
}

TEST_F(ProblemsTest, NoWorker) {
  state_.cluster.workers.clear();
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("error no_worker: No worker takes tasks. 89"),
                                            HasSubstr("`zkp-worker "))));
}

TEST_F(ProblemsTest, NoActiveWorker) {
  worker(0).state = WorkerState::draining;
  worker(1).state = WorkerState::dead;
  worker(1).draining = true;  // Stopping a worker on purpose is not a problem in itself.
  state_.tasks.pending = 1;
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("error no_worker: "),
                                            HasSubstr("(1 draining). 1 task is waiting"))));
}

TEST_F(ProblemsTest, AWorkerIsQuarantined) {
  worker(1).state = WorkerState::quarantined;
  worker(1).quarantine_reason = "it sent a wrong proof";
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("warning worker_quarantined: worker-2"),
                                            HasSubstr("it sent a wrong proof"),
                                            HasSubstr("`zkp worker release worker-2`"))));
}

TEST_F(ProblemsTest, AWorkerDoesNotAnswer) {
  for (const WorkerState state : {WorkerState::suspect, WorkerState::dead}) {
    worker(0).state = state;
    EXPECT_THAT(problems(), ElementsAre(HasSubstr("warning worker_suspect: worker-1")));
  }
}

TEST_F(ProblemsTest, AWorkerAnswersButIsUnwell) {
  worker(0).vitals = {
      .condition = WorkerCondition::healthy, .relative_speed = 0.5, .declined = 9, .stalled = 9};
  worker(1).vitals = {.condition = WorkerCondition::stalled, .disk_delay = 12s};
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("warning worker_stalled: worker-2"),
                                            HasSubstr("at least 12 s"))));
  worker(1).vitals = {.condition = WorkerCondition::slow, .relative_speed = 0.125};
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("warning worker_slow: worker-2"),
                                            HasSubstr("8.0 times as long"))));
  for (const WorkerState state : {WorkerState::active, WorkerState::suspect, WorkerState::dead}) {
    worker(1).vitals = {.condition = WorkerCondition::unreliable, .faults = 3};
    worker(1).state = state;
    EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("warning worker_unreliable: worker-2"),
                                              HasSubstr("3 times"))));
  }
  worker(1).state = WorkerState::active;
  worker(1).vitals = {.condition = WorkerCondition::declining, .declined = 7};
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("warning worker_declining: worker-2"),
                                            HasSubstr("7 times"))));
  worker(1).state = WorkerState::dead;
  worker(1).draining = true;
  EXPECT_THAT(problems(), IsEmpty());
}

TEST_F(ProblemsTest, AfterAChangeOfLeaderWorkersHaveTimeToConnect) {
  for (auto& worker : state_.cluster.workers)
    worker = {.id = worker.id, .state = WorkerState::suspect};
  EXPECT_THAT(problems(), IsEmpty());
  for (auto& worker : state_.cluster.workers) worker.state = WorkerState::dead;
  EXPECT_THAT(problems(), ElementsAre(HasSubstr("no_worker"), HasSubstr("worker_suspect"),
                                      HasSubstr("worker_suspect")));
}

TEST_F(ProblemsTest, TasksCannotBeStored) {
  state_.store_problem = "the database's disk is full";
  EXPECT_THAT(problems(),
              ElementsAre(AllOf(HasSubstr("error database_unable: "),
                                HasSubstr("could not be stored: the database's disk is full."))));
}

TEST_F(ProblemsTest, TheQueueIsFull) {
  state_.tasks.pending = 90;
  EXPECT_THAT(problems(),
              ElementsAre(HasSubstr("warning queue_full: The queue is almost full: 90 of "
                                    "at most 100 tasks")));
  state_.tasks.pending = 100;
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("error queue_full: The queue is full"),
                                            HasSubstr("429"), HasSubstr("--max-pending"))));
}

TEST_F(ProblemsTest, TasksNeedMoreMemory) {
  state_.wanted_memory_bytes["groth16"] = 20 * kGib;
  EXPECT_THAT(problems(),
              ElementsAre(AllOf(HasSubstr("error task_needs_more_memory: A waiting task"),
                                HasSubstr("20.0 GiB"), HasSubstr("worker-2, has 16.0 GiB"),
                                HasSubstr("--memory-mib"))));
  state_.wanted_memory_bytes["groth16"] = (100 << 20) + 1;
  worker(0).memory_bytes = worker(1).memory_bytes = 100 << 20;
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("needs 101 MiB"), HasSubstr("has 100 MiB"))));
}

TEST_F(ProblemsTest, TasksNeedAWorkerThatKnowsTheirProofSystem) {
  state_.wanted_memory_bytes = {{"groth16", 10 * kGib}, {"plonk", 10 * kGib}};
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("error task_needs_proof_system"),
                                            HasSubstr("system plonk,"))));
  worker(0).proof_systems.insert("plonk");
  EXPECT_THAT(problems(),
              ElementsAre(AllOf(HasSubstr("for plonk"), HasSubstr("worker-1, has 8.0 GiB"))));
  worker(1).proof_systems.insert("plonk");
  EXPECT_THAT(problems(), IsEmpty());
}

TEST_F(ProblemsTest, OnlyWorkersThatCanGetTasksCountForMemory) {
  EXPECT_EQ(largest_worker(state_.cluster, "groth16"), &worker(1));
  for (const WorkerState state :
       {WorkerState::quarantined, WorkerState::draining, WorkerState::dead, WorkerState::unknown}) {
    worker(1).state = state;
    EXPECT_EQ(largest_worker(state_.cluster, "groth16"), &worker(0)) << name_of(state);
  }
  EXPECT_EQ(largest_worker({}, "groth16"), nullptr);
}

TEST_F(ProblemsTest, ACircuitHasFailed) {
  store::Circuit vote;
  vote.id = statement::CircuitId::parse("shop:vote@2").value();
  vote.failure = "the proof does not verify";
  state_.failed_circuits_of_project = {vote};
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("warning circuit_failed: The circuit vote@2"),
                                            HasSubstr("the proof does not verify"),
                                            HasSubstr("`zkp circuit add vote "))));
}

TEST_F(ProblemsTest, ObjectStorageFails) {
  for (int i = 1; i <= 7; ++i) {
    state_.cluster.storage_problems.push_back(
        {"worker-" + std::to_string(i), "sha256:a", "object storage: it is down"});
  }
  EXPECT_THAT(
      problems(),
      ElementsAre(AllOf(HasSubstr("error storage_unable: worker-1, "),
                        HasSubstr("worker-5, 2 others could not use the object storage: it"))));
  EXPECT_THAT(storage_problem_of(state_.cluster, {}, {.key_digest = "sha256:a"}).value(),
              HasSubstr("worker-1 could not"));
  EXPECT_EQ(storage_problem_of(state_.cluster, {}, {.key_digest = "sha256:b"}), std::nullopt);
}

TEST_F(ProblemsTest, VersionsDiffer) {
  worker(0).version = "0.3.0";
  EXPECT_THAT(problems(),
              ElementsAre(AllOf(HasSubstr("warning versions_differ: "),
                                HasSubstr("0.1.0 (worker-2), "), HasSubstr("0.3.0 (worker-1)"),
                                HasSubstr("0.2.0 (this gateway, coordinator-1"))));
  worker(0).version = worker(1).version = "1.0.0";
  EXPECT_THAT(problems(), IsEmpty()) << "an upgrade may be under way";
}

TEST_F(ProblemsTest, AClockDiffers) {
  state_.clocks = {{"the database", 12s}, {"coordinator-2", -3s}};
  EXPECT_THAT(problems(), ElementsAre(AllOf(HasSubstr("warning clock_differs: "),
                                            HasSubstr("the database is 12 s ahead of"),
                                            HasSubstr("timedatectl")),
                                      HasSubstr("coordinator-2 is 3 s behind")));
  state_.clocks = {{"the database", 60s}, {"coordinator-1", 60s}, {"coordinator-2", 60s}};
  EXPECT_THAT(problems(), ElementsAre(HasSubstr("this gateway is 60 s behind all others")));
}

TEST_F(ProblemsTest, ACertificateExpires) {
  state_.cluster.certificates = {{"coordinator-2", kNow + 10 * 24h}, {"gateway-1", kNow}};
  state_.https_certificate = {"this gateway for HTTPS", kNow + 24h};
  EXPECT_THAT(problems(),
              ElementsAre(AllOf(HasSubstr("error certificate_expires: The certificate of gateway-1 "
                                          "expired on 2027-01-15"),
                                HasSubstr("`zkp certs renew FOLDER gateway-1`")),
                          AllOf(HasSubstr("warning certificate_expires: "),
                                HasSubstr("coordinator-2 expires on 2027-01-25")),
                          AllOf(HasSubstr("warning certificate_expires: "), HasSubstr("for HTTPS"),
                                HasSubstr("--tls-certificate"))));
}

}  // namespace
}  // namespace zkp::cluster::gateway
