#include "cluster/coordinator/membership_watch.h"

#include <map>

#include <gmock/gmock.h>

#include "cluster/coordinator/test_consensus.h"

namespace zkp::cluster::coordinator::membership_watch_test {
namespace {

// Tests the advice that MembershipWatch gives, with a fake consensus and virtual time.

using namespace std::chrono_literals;
using testing::HasSubstr;

// Runs everything in the test's thread, in virtual time.
class ManualLoop final : public EventLoop {
 public:
  void post(Task task) override { after(0ms, std::move(task)); }
  void after(std::chrono::milliseconds delay, Task task) override {
    tasks_.emplace(now_ + delay, std::move(task));
  }
  void run_blocking(Lane /*lane*/, Task call) override { call(); }
  [[nodiscard]] Moment now() const override { return now_; }
  void stop() override {}

  void run_for(std::chrono::milliseconds duration) {
    const Moment end = now_ + duration;
    while (!tasks_.empty() && tasks_.begin()->first <= end) {
      const auto next = tasks_.extract(tasks_.begin());
      now_ = next.key();
      next.mapped()();
    }
    now_ = end;
  }

 private:
  Moment now_;
  std::multimap<Moment, Task> tasks_;
};

consensus::Member member(const std::string& id, bool voter = true) {
  return {.id = id, .raft_address = id + ":7000", .worker_address = id + ":9090", .voter = voter};
}

v1::ClusterDescription description(const std::string& id, const std::string& role,
                                   const std::vector<std::string>& members) {
  v1::ClusterDescription made;
  made.set_coordinator_id(id);
  made.set_role(role);
  for (const std::string& one : members) made.add_coordinators()->set_id(one);
  return made;
}

class MembershipWatchTest : public testing::Test {
 protected:
  MembershipWatchTest() {
    (void)consensus_.start([](const auto&) {});
    consensus_.set_members({member("a"), member("b"), member("c")});
  }
  std::string problem_after(std::chrono::milliseconds duration) {
    loop_.run_for(duration);
    return watch_.problem();
  }

  const base::Error silent_{base::ErrorCode::unavailable, "connection refused"};
  LeadershipWatch::Descriptions answers_{silent_, silent_};
  TestConsensus consensus_{"a"};
  ManualLoop loop_;
  MembershipWatch watch_{{.own_addresses = "a:1/a:2/a:3",
                          .ask_coordinators = [this](const auto&) { return answers_; }},
                         consensus_,
                         loop_};
};

TEST_F(MembershipWatchTest, ShortElectionsAreNoProblem) {
  for (std::uint64_t term = 1; term < 5; ++term) {
    consensus_.follow(term, "", "");
    EXPECT_EQ(problem_after(4s), "");
    consensus_.follow(term, "b", "b:9090");
    EXPECT_EQ(problem_after(1s), "");
  }
}

TEST_F(MembershipWatchTest, WithoutAMajorityItNamesTheOthers) {
  answers_[1] = description("c", "follower", {});
  EXPECT_EQ(problem_after(6s),
            "it finds no majority: b does not answer at b:9090; c belongs to no cluster, and does "
            "not vote");
  answers_ = {description("b", "follower", {"a", "b", "c"}),
              description("c", "candidate", {"a", "b", "c"})};
  answers_[0]->set_without_vote(true);
  EXPECT_EQ(problem_after(1s),
            "it finds no majority: b does not vote; c runs, but may be out of reach at c:7000");
  consensus_.follow(2, "c", "c:9090");
  EXPECT_EQ(watch_.problem(), "");
}

TEST_F(MembershipWatchTest, ItLearnsFromTheLeaderWhetherItWasRemoved) {
  answers_[0] = description("b", "leader", {"a", "b", "c"});
  EXPECT_THAT(problem_after(6s), HasSubstr("b leads, but its messages do not arrive"));
  answers_[0] = description("b", "leader", {"b", "c"});
  EXPECT_THAT(problem_after(1s), HasSubstr("it was removed from the cluster"));
}

TEST_F(MembershipWatchTest, WithoutAVoteItSaysAtOnceWhatToDo) {
  consensus_.set_voter(false);
  consensus_.set_members({});
  EXPECT_THAT(watch_.problem(), testing::AllOf(HasSubstr("it belongs to no cluster"),
                                               HasSubstr("`zkp cluster add a=a:1/a:2/a:3`")));
  consensus_.follow(1, "b", "b:9090");
  EXPECT_THAT(watch_.problem(), HasSubstr("`zkp cluster remove a`"));
  consensus_.set_members({member("a", false), member("b")});
  EXPECT_THAT(watch_.problem(), HasSubstr("it is a standby"));
  consensus_.set_members({member("b")});
  EXPECT_THAT(watch_.problem(), HasSubstr("it is no member"));
}

TEST_F(MembershipWatchTest, ItAdvisesANewClusterOnlyIfThereNeverWasALeader) {
  consensus_.set_voter(false);
  consensus_.set_members({});
  EXPECT_THAT(watch_.problem(), HasSubstr("restart it with --cluster"));
  const auto warns =
      testing::AllOf(HasSubstr("Loss of the majority"), testing::Not(HasSubstr("--cluster")));
  const MembershipWatch on_used_store({.store_has_had_leader = true}, consensus_, loop_);
  EXPECT_THAT(on_used_store.problem(), warns);
  consensus_.follow(1, "", "");
  EXPECT_THAT(watch_.problem(), warns);
}

TEST_F(MembershipWatchTest, ItNamesTheAddressAtWhichItDoesNotReachTheLeader) {
  consensus_.follow(1, "b", "b:9090");
  consensus_.disconnect_from_leader();
  EXPECT_THAT(problem_after(6s), HasSubstr("it cannot reach the leader b at b:7000"));
  consensus_.set_voter(false);
  consensus_.set_members({});
  EXPECT_THAT(watch_.problem(), HasSubstr("it cannot reach the leader b."));
}

TEST_F(MembershipWatchTest, AStandbyNamesTheAddressesThatTheClusterKnows) {
  consensus_.set_voter(false);
  auto standby = member("a", false);
  standby.http_address = "a:8090";
  consensus_.set_members({standby, member("b")});
  EXPECT_THAT(watch_.problem(), HasSubstr("`zkp cluster add a=a:7000/a:9090/a:8090`"));
}

}  // namespace
}  // namespace zkp::cluster::coordinator::membership_watch_test
