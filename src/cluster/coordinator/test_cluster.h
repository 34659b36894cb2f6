#pragma once

#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <string>

#include <gtest/gtest.h>

#include "base/os/system_random.h"
#include "base/test_timeout.h"
#include "cluster/catalogue/catalogue.h"
#include "cluster/consensus/solo/solo.h"
#include "cluster/coordinator/coordinator.h"
#include "cluster/proofs/checking/circom_checker.h"
#include "cluster/store/memory/memory_artifacts.h"
#include "cluster/store/memory/memory_store.h"
#include "cluster/store/testing/faulty_store.h"

namespace zkp::cluster::coordinator {

// The fixture of the coordinator's tests: a memory store, a real key, and fake workers.

// The files of the circuit test/1, which are made only once. prove() uses this key.
struct TestKey {
  base::Bytes r1cs, zkey;
  std::string secrets;
  static const TestKey& get();
};
task::JsonProof prove(const catalogue::Inputs& inputs);
catalogue::Inputs inputs_of(const std::string& number);

// The worker's end of a connection. It records what the coordinator sends.
class TestWorker final : public rpc::Session {
 public:
  void send(v1::Instruction instruction) override;
  void close() override;
  [[nodiscard]] std::string peer() const override { return "test"; }

  // Waits for the next instruction of this kind, and drops those before it.
  v1::Instruction next(v1::Instruction::InstructionCase kind);
  void wait_until_closed();

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<v1::Instruction> instructions_;
  bool closed_ = false;
};

class CoordinatorTest : public testing::Test {
 protected:
  using WorkerPtr = std::shared_ptr<TestWorker>;

  CoordinatorTest();

  std::unique_ptr<Coordinator> start_on(store::Store& store, consensus::Consensus& consensus,
                                        const CoordinatorOptions& options = {});
  // Starts a coordinator, and waits until it is the leader in this term.
  std::unique_ptr<Coordinator> lead(std::uint64_t term = 1, CoordinatorOptions options = {});
  static void wait_until_leading(Coordinator& coordinator);

  // Stores the key of test/1, as if a leader had published it.
  void publish_key();
  std::string upload(const base::Bytes& file) { return store_file(*artifacts_, file); }
  task::TaskId submit(const std::string& number = "7");
  // Submits a task without inputs, whose proof must have the public signals `expected_json`.
  task::TaskId submit(const statement::Statement& statement, const char* expected_json);
  // Returns the public signals that prove(inputs_of(number)) has.
  statement::ExpectedSignals expected_of(const std::string& number);
  task::Task find(const task::TaskId& id);
  task::Task wait_for(const task::TaskId& id, task::Status status);

  static v1::Hello hello(const std::string& worker, std::uint32_t slots = 1);
  // Connects a worker without waiting for an answer.
  static WorkerPtr send_hello(Coordinator& coordinator, const v1::Hello& hello);
  // Connects a worker, and waits for the leader's Welcome message.
  WorkerPtr join(Coordinator& coordinator, const v1::Hello& hello);
  static void send_event(Coordinator& coordinator, const WorkerPtr& worker, v1::WorkerEvent event);
  static void start(Coordinator& coordinator, const WorkerPtr& worker, const v1::AttemptRef& ref);
  static void succeed(Coordinator& coordinator, const WorkerPtr& worker, const v1::AttemptRef& ref,
                      const task::JsonProof& proof);
  static v1::AttemptRef next_assignment(const WorkerPtr& worker);

  std::mutex mutex_;
  std::condition_variable store_changed_;
  base::SystemClock clock_;
  base::SystemRandom random_;
  const proofs::CircomChecker checker_{
      {.kernels = prover::math::portable_kernels(), .random = random_}};
  std::unique_ptr<store::Store> store_;
  // The store as the coordinators of lead() see it. Random calls fail, except for claims: after a
  // lost claim, a task's next attempt would have another number than the tests expect.
  store::FaultyStore connection_{*store_};
  std::unique_ptr<store::ArtifactStore> artifacts_;
  std::unique_ptr<store::Store::Subscription> subscription_;
  std::deque<consensus::Solo> consensus_;
};

}  // namespace zkp::cluster::coordinator
