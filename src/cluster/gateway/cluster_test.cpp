#include "cluster/gateway/test_gateway.h"

namespace zkp::cluster::gateway {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::HasSubstr;
using testing::Not;

// Tests GET /api/v1/cluster for a network with problems. service_test.cpp tests the rest of the
// route, and problems_test.cpp tests each problem.
class ClusterTest : public GatewayTest {
 protected:
  // Returns the problems in the form "CODE: MESSAGE".
  std::vector<std::string> problems() {
    std::vector<std::string> found;
    const auto cluster = client().get("/api/v1/cluster").json();
    for (const auto& problem : cluster["problems"]) {
      found.push_back(problem["code"].get<std::string>() + ": " +
                      problem["message"].get<std::string>());
    }
    return found;
  }
  // Registers a circuit whose first task fails.
  void register_broken(const std::string& project, const std::string& name) {
    store::Circuit circuit = proved_addition().circuit;
    circuit.program_digest = "sha256:" + std::string(64, 'd');
    const auto added = store_->circuits().register_circuit({{project}, name}, circuit, {});
    ASSERT_TRUE(added.ok());
    ASSERT_TRUE(store_->tasks()
                    .submit({.id = task::TaskId::make(clock_.now(), random_),
                             .project = {project},
                             .statement = {added->id},
                             .now = clock_.now()},
                            10)
                    .ok());
    fail(run_next(), task::FailureCode::attempts_exhausted, "wrong key");
  }
};

TEST_F(ClusterTest, ShowsTheMemoryOfWorkersAndWhyTheyAreQuarantined) {
  cluster_.set({.leader = {{"coordinator-1"}},
                .workers = {{.id = "worker-1",
                             .state = WorkerState::quarantined,
                             .memory_bytes = 5 << 20,
                             .quarantine_reason = "it sent a wrong proof"}}});
  const auto worker = client().get("/api/v1/cluster").json()["workers"][0];
  EXPECT_EQ(worker["memory_bytes"], 5 << 20);
  EXPECT_EQ(worker["reason"], "it sent a wrong proof");
  EXPECT_THAT(problems(), AllOf(Contains(HasSubstr("no_worker: ")),
                                Contains(HasSubstr("worker_quarantined: worker-1"))));
}

TEST_F(ClusterTest, ATaskNeedsMoreMemoryThanAnyWorkerHas) {
  ProvedCircuit large = proved_addition();
  large.circuit.memory_bytes = 3 << 20;
  publish(large);
  submit(kAddition);
  const auto set_memory = [&](std::uint64_t bytes) {
    cluster_.set(
        {.leader = {{"coordinator-1"}},
         .workers = {{.id = "worker-1", .state = WorkerState::active, .memory_bytes = bytes}}});
  };
  set_memory(2 << 20);
  EXPECT_THAT(problems(), Contains(AllOf(HasSubstr("task_needs_more_memory: A waiting task"),
                                         HasSubstr("needs 3 MiB"), HasSubstr("has 2 MiB"))));
  set_memory(3 << 20);
  EXPECT_THAT(problems(), Not(Contains(HasSubstr("task_needs_more_memory"))));
}

TEST_F(ClusterTest, ShowsFailedCircuitsOfTheProjectOnly) {
  register_broken("default", "ours");
  register_broken("shop", "theirs");
  EXPECT_THAT(problems(), AllOf(Contains(AllOf(HasSubstr("circuit_failed: "), HasSubstr("ours@1"),
                                               HasSubstr("wrong key"))),
                                Not(Contains(HasSubstr("theirs")))));
}

TEST_F(ClusterTest, PoolsNeedAWorkerOnlyWhileThereAreTasks) {
  options_.pools = Pools::parse("small=4096,large=32768").value();
  start();
  const auto metrics = [&] { return client().get("/metrics").body; };
  EXPECT_THAT(problems(), Not(Contains(HasSubstr("no_worker"))));
  EXPECT_THAT(metrics(), HasSubstr("zkp_pool_tasks{pool=\"small\"} 0"));
  submit(kAddition);
  EXPECT_THAT(problems(), Contains(HasSubstr("no_worker")));
  EXPECT_THAT(metrics(), AllOf(HasSubstr("zkp_pool_tasks{pool=\"small\"} 1"),
                               HasSubstr("zkp_pool_tasks{pool=\"large\"} 0")));
}

// The test's clock, which gives the network's time, is years behind this machine's.
TEST_F(ClusterTest, ComparesItsClockWithTheNetworkAndTheDatabase) {
  EXPECT_THAT(problems(), Contains(HasSubstr("clock_differs: The network's time is")));
  clock_.advance(base::SystemClock().now() - clock_.now());
  EXPECT_THAT(problems(), Not(Contains(HasSubstr("clock_differs"))));
  clock_.advance(std::chrono::hours(1));
  const auto store = store::make_memory_store({.clock = &clock_});
  start_on(*store);
  EXPECT_THAT(problems(), Contains(HasSubstr("clock_differs: The clock of the database")));
  gateway_.reset();  // The gateway must stop before its store is destroyed.
}

}  // namespace
}  // namespace zkp::cluster::gateway
