#include "cluster/worker/machine/state_machine.h"

#include <gmock/gmock.h>

#include "cluster/worker/machine/test_shell.h"

namespace zkp::cluster::worker::machine {
namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

const AttemptRef kFirst = test_ref(1), kSecond = test_ref(2), kThird = test_ref(3);
const Success kProof{{.proof_json = "proof", .public_signals_json = "[]"}};
const task::Failure kFailure{task::FailureCode::internal, "why"};

class WorkerStateTest : public testing::Test {
 protected:
  WorkerStateTest() { welcome(); }
  task::Heartbeat beat_after(base::Duration time) {
    shell.now += time;
    shell.feed(TimerFired{});
    return std::get<task::Heartbeat>(shell.sent.back());
  }
  void welcome() { shell.feed(Welcomed{{1}, milliseconds(100)}); }
  void request(const CircuitId& circuit) { shell.feed(SetupRequested{circuit}); }
  std::vector<AttemptRef> running() { return shell.machine.hello({}).running; }
  std::vector<AttemptRef> finished() { return shell.machine.hello({}).finished; }

  TestShell shell;
};

TEST_F(WorkerStateTest, AResultThatIsAcknowledgedSoonNeverTouchesTheDisk) {
  shell.assign(kFirst);
  EXPECT_EQ(shell.effects(), "start t1#1; send started t1#1");
  shell.end(kFirst, kProof);
  EXPECT_EQ(shell.effects(), "send proof of t1#1");
  EXPECT_THAT(finished(), testing::ElementsAre(kFirst));
  EXPECT_FALSE(shell.machine.is_idle());
  shell.feed(Acknowledged{kFirst});
  EXPECT_EQ(shell.effects(), "");
  EXPECT_TRUE(shell.machine.is_idle());
}

TEST_F(WorkerStateTest, ALateAcknowledgementStoresAResultAndAHangingDiskDelaysNoOther) {
  shell.assign(kFirst);
  shell.end(kFirst, kProof);
  shell.effects();
  beat_after(1s);
  EXPECT_EQ(shell.effects(), "send heartbeat; store t1#1");
  shell.assign(kSecond);
  shell.end(kSecond, kProof);
  beat_after(1s);
  EXPECT_EQ(shell.effects(), "start t2#1; send started t2#1; send proof of t2#1; send heartbeat");
  shell.feed(Acknowledged{kFirst});
  shell.feed(Acknowledged{kSecond});
  EXPECT_EQ(shell.effects(), "remove t1#1");
  EXPECT_TRUE(shell.machine.is_idle());
}

TEST_F(WorkerStateTest, WithoutALeaderAllResultsAreStoredAtOnce) {
  shell.assign(kFirst);
  shell.assign(kSecond);
  shell.end(kFirst, kProof);
  shell.feed(Disconnected{});
  shell.end(kSecond, kFailure);
  while (!shell.disk_queue.empty()) shell.advance_disk();
  EXPECT_EQ(shell.disk.size(), 2U);
}

TEST_F(WorkerStateTest, AHeartbeatSaysHowLongWorkHasMadeNoProgress) {
  using Idle = std::map<AttemptRef, base::Duration>;
  shell.assign(kFirst);
  shell.assign(kSecond);  // It waits for the slot, which is no stall.
  request({"test/1"});
  EXPECT_EQ(beat_after(3s).idle, (Idle{{kFirst, 3s}}));
  shell.feed(Progress{kFirst, 0.1});
  EXPECT_EQ(beat_after(1s).setup_idle, 4s);
  shell.feed(Advanced{});
  shell.feed(Cancelled{kFirst});
  const task::Heartbeat beat = beat_after(1s);
  EXPECT_EQ(beat.idle, (Idle{{kFirst, 2s}}));
  EXPECT_EQ(beat.setup_idle, 1s);
  EXPECT_FALSE(shell.machine.summary().is_stalled);
  beat_after(28s);
  EXPECT_TRUE(shell.machine.summary().is_stalled);
  welcome();  // A download has needed a leader.
  EXPECT_EQ(beat_after(1s).idle, (Idle{{kFirst, 1s}}));
}

TEST_F(WorkerStateTest, AnIdleWorkerNoticesThatItsDiskIsSlowOrHangs) {
  const auto probe_takes = [&](base::Duration time) {
    beat_after(5s);
    shell.now += time;
    shell.advance_disk();
    return beat_after(100ms).disk_delay;
  };
  EXPECT_EQ(probe_takes(3s), 0s);
  EXPECT_EQ(probe_takes(4s), 3s);
  EXPECT_EQ(probe_takes(1ms), 1ms);
  beat_after(5s);
  EXPECT_EQ(beat_after(20s).disk_delay, 20s);
  EXPECT_EQ(shell.disk_queue.size(), 1U);
}

TEST_F(WorkerStateTest, OnlyAnAttemptThatWaitsIsReturned) {
  for (const AttemptRef& ref : {kFirst, kSecond, kThird}) shell.assign(ref);
  EXPECT_THAT(shell.machine.hello({}).queued, testing::ElementsAre(kSecond, kThird));
  shell.effects();
  shell.feed(Recalled{kFirst});
  shell.feed(Recalled{kSecond});
  EXPECT_EQ(shell.effects(), "forget t2#1; send returned t2#1");
  shell.now += 70ms;
  shell.end(kFirst, kProof);
  shell.now += 10ms;
  shell.end(kThird, Success{.stages = task::Stages{}});
  EXPECT_EQ(std::get<task::AttemptSucceeded>(shell.sent.back()).stages->queue, 70ms);
}

TEST_F(WorkerStateTest, AttemptsWaitForASlotInOrder) {
  shell.assign(kSecond);
  shell.assign(kFirst);
  shell.assign(kThird);
  EXPECT_EQ(shell.effects(), "start t2#1; send started t2#1");
  shell.end(kSecond, kFailure);
  EXPECT_EQ(shell.effects(), "send failure of t2#1; start t1#1; send started t1#1");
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
  EXPECT_EQ(shell.effects(), "send proof of t1#1");
  EXPECT_EQ(shell.machine.summary().succeeded, 1U);
}

TEST_F(WorkerStateTest, EachLeaderGetsTheResultsThatNobodyAcknowledged) {
  shell.assign(kFirst);
  shell.end(kFirst, kProof);
  shell.feed(Disconnected{});
  shell.advance_disk();
  shell.effects();
  welcome();
  EXPECT_EQ(shell.effects(), "send proof of t1#1");

  shell.restart();
  EXPECT_THAT(finished(), testing::ElementsAre(kFirst));
  welcome();
  EXPECT_EQ(shell.effects(), "send proof of t1#1");
  EXPECT_EQ(std::get<task::AttemptSucceeded>(shell.sent.at(0)).proof, kProof.proof);
}

TEST_F(WorkerStateTest, AHeartbeatListsWhatTheLeaderWaitsFor) {
  EXPECT_EQ(shell.machine.next_tick(), shell.now + milliseconds(100));
  for (const AttemptRef& ref : {kFirst, kSecond, kThird}) shell.assign(ref);
  request({"test/1"});
  shell.end(kFirst, kProof);
  shell.feed(Progress{kSecond, 0.5});
  shell.effects();

  shell.now += milliseconds(99);
  shell.feed(TimerFired{});
  EXPECT_EQ(shell.effects(), "");
  shell.now += milliseconds(1);
  shell.feed(TimerFired{});
  EXPECT_EQ(shell.effects(), "send heartbeat t2#1 t3#1 test/1");
  EXPECT_EQ(std::get<task::Heartbeat>(shell.sent.back()).progress.at(0).fraction, 0.5);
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
  shell.feed(DrainOrdered{});
  EXPECT_EQ(shell.effects(), "send draining");
  EXPECT_TRUE(shell.machine.hello({}).draining);
}

}  // namespace
}  // namespace zkp::cluster::worker::machine
