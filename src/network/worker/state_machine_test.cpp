#include "network/worker/state_machine.h"

#include <gmock/gmock.h>

#include "network/worker/test_shell.h"

namespace zkp::network::worker {
namespace {

using std::chrono::milliseconds;
using testing::ElementsAre;

const AttemptRef kFirst = test_ref(1), kSecond = test_ref(2), kThird = test_ref(3);
const task::Proof kProof{.proof_json = "proof", .public_signals_json = "[]"};
const task::Failure kFailure{task::FailureCode::internal, "why"};

class WorkerStateTest : public testing::Test {
 protected:
  void welcome() { shell.feed(Welcomed{{1}, milliseconds(100)}); }
  void request(const CircuitId& circuit) { shell.feed(SetupRequested{circuit}); }
  std::vector<AttemptRef> running() { return shell.machine.hello({}).running; }
  std::vector<AttemptRef> finished() { return shell.machine.hello({}).finished; }

  TestShell shell;
};

TEST_F(WorkerStateTest, AResultIsSentOnceItIsOnDiskAndKeptUntilItIsAcknowledged) {
  shell.assign(kFirst);
  EXPECT_EQ(shell.effects(), "start t1#1; send started t1#1");
  shell.end(kFirst, kProof);
  EXPECT_EQ(shell.effects(), "store t1#1");
  EXPECT_THAT(running(), ElementsAre(kFirst));  // The leader has no result yet.
  shell.advance_disk();
  EXPECT_EQ(shell.effects(), "send proof of t1#1");
  EXPECT_THAT(finished(), ElementsAre(kFirst));
  EXPECT_FALSE(shell.machine.is_idle());
  shell.feed(Acknowledged{kFirst});
  EXPECT_EQ(shell.effects(), "remove t1#1");
  EXPECT_TRUE(shell.machine.is_idle());
}

TEST_F(WorkerStateTest, AttemptsWaitForASlotInOrder) {
  shell.assign(kSecond);
  shell.assign(kFirst);
  shell.assign(kThird);
  EXPECT_EQ(shell.effects(), "start t2#1; send started t2#1");
  shell.end(kSecond, kFailure);
  EXPECT_EQ(shell.effects(), "store t2#1; start t1#1; send started t1#1");
  EXPECT_EQ(shell.machine.summary().slots_used, 1U);
}

TEST_F(WorkerStateTest, ARepeatedAssignStartsNothing) {
  shell.assign(kFirst);
  shell.assign(kSecond);
  shell.effects();
  shell.assign(kFirst);
  shell.assign(kSecond);
  EXPECT_EQ(shell.effects(), "");
  EXPECT_EQ(shell.inputs.size(), 2U);
  shell.end(kFirst, kFailure);
  shell.effects();
  shell.assign(kFirst);  // The result is on its way to disk.
  EXPECT_EQ(shell.effects(), "forget t1#1");
  shell.advance_disk();
  shell.effects();
  shell.assign(kFirst);  // The result has not been acknowledged.
  EXPECT_EQ(shell.effects(), "forget t1#1; send failure of t1#1");
}

TEST_F(WorkerStateTest, ACancelledAttemptSendsNoResult) {
  shell.assign(kFirst);
  shell.assign(kSecond);
  shell.effects();
  shell.feed(Cancelled{kSecond});
  EXPECT_EQ(shell.effects(), "forget t2#1");
  shell.feed(Cancelled{kFirst});
  shell.feed(Cancelled{kFirst});
  EXPECT_EQ(shell.effects(), "stop t1#1");
  EXPECT_EQ(shell.machine.summary().slots_used, 1U);
  shell.end(kFirst, kFailure);
  EXPECT_EQ(shell.effects(), "");
  EXPECT_TRUE(shell.machine.is_idle());
  EXPECT_EQ(shell.machine.summary().cancelled, 2U);
}

TEST_F(WorkerStateTest, ConfirmsAnAttemptThatComesAgainWhileItStops) {
  shell.assign(kFirst);
  shell.feed(Cancelled{kFirst});
  shell.effects();
  shell.assign(kFirst);
  EXPECT_EQ(shell.effects(), "send started t1#1");
}

TEST_F(WorkerStateTest, ACancelThatComesTooLateLeavesTheProof) {
  shell.assign(kFirst);
  shell.feed(Cancelled{kFirst});
  shell.effects();
  shell.end(kFirst, kProof);
  shell.feed(Cancelled{kFirst});
  EXPECT_EQ(shell.effects(), "store t1#1");
  shell.advance_disk();
  shell.feed(Cancelled{kFirst});
  EXPECT_EQ(shell.effects(), "send proof of t1#1");
  EXPECT_EQ(shell.machine.summary().succeeded, 1U);
}

TEST_F(WorkerStateTest, EachLeaderGetsTheResultsThatNobodyAcknowledged) {
  shell.assign(kFirst);
  shell.end(kFirst, kProof);
  shell.advance_disk();
  shell.feed(Disconnected{});
  shell.effects();
  welcome();
  EXPECT_EQ(shell.effects(), "send proof of t1#1");

  shell.restart();
  EXPECT_THAT(finished(), ElementsAre(kFirst));
  welcome();
  EXPECT_EQ(shell.effects(), "send proof of t1#1");
  EXPECT_EQ(std::get<scheduler::AttemptSucceeded>(shell.sent.at(0)).proof, kProof);
}

TEST_F(WorkerStateTest, AHeartbeatListsWhatTheLeaderWaitsFor) {
  EXPECT_EQ(shell.machine.next_tick(), Time::max());
  welcome();
  EXPECT_EQ(shell.machine.next_tick(), shell.now + milliseconds(100));
  for (const AttemptRef& ref : {kFirst, kSecond, kThird}) shell.assign(ref);
  request({"test/1"});
  shell.end(kFirst, kProof);
  shell.advance_disk();
  shell.end(kSecond, kProof);  // This result is not on disk yet.
  shell.feed(Progress{kThird, 0.5});
  shell.effects();

  shell.now += milliseconds(99);
  shell.feed(Tick{});
  EXPECT_EQ(shell.effects(), "");
  shell.now += milliseconds(1);
  shell.feed(Tick{});
  EXPECT_EQ(shell.effects(), "send heartbeat t2#1 t3#1 test/1");
  EXPECT_EQ(std::get<scheduler::Heartbeat>(shell.sent.back()).progress.at(1).fraction, 0.5);
  EXPECT_EQ(shell.machine.next_tick(), shell.now + milliseconds(100));
  shell.feed(Disconnected{});
  EXPECT_EQ(shell.machine.next_tick(), Time::max());
}

TEST_F(WorkerStateTest, SetupsRunOneAtATime) {
  request({"test/1"});
  request({"test/2"});
  request({"test/2"});
  EXPECT_EQ(shell.effects(), "start test/1");
  shell.end_setup(KeyDigests{"r1cs", "zkey"});
  EXPECT_EQ(shell.effects(), "start test/2; send key of test/1");
  shell.end_setup(base::Error{base::ErrorCode::internal, "why"});
  EXPECT_EQ(shell.effects(), "send no key of test/2");
  request({"test/1"});  // The store may have lost the key's files.
  EXPECT_EQ(shell.effects(), "start test/1");
}

TEST_F(WorkerStateTest, ACancelledSetupSendsNoResult) {
  request({"test/1"});
  request({"test/2"});
  shell.effects();
  shell.feed(SetupCancelled{{"test/2"}});
  shell.feed(SetupCancelled{{"test/1"}});
  shell.feed(SetupCancelled{{"test/1"}});
  EXPECT_EQ(shell.effects(), "stop test/1");
  shell.end_setup(KeyDigests{"r1cs", "zkey"});
  EXPECT_EQ(shell.effects(), "");
  EXPECT_TRUE(shell.machine.hello({}).setups_running.empty());
}

TEST_F(WorkerStateTest, ADrainingWorkerTellsEachLeaderSo) {
  EXPECT_FALSE(shell.machine.hello({}).draining);
  shell.feed(DrainRequested{});
  EXPECT_EQ(shell.effects(), "send draining");
  EXPECT_TRUE(shell.machine.hello({}).draining);
}

}  // namespace
}  // namespace zkp::network::worker
