#include "cluster/gateway/lookup/remote_cluster.h"

#include <gtest/gtest.h>

namespace zkp::cluster::gateway {
namespace {

using Description = zkp::v1::ClusterDescription;

Description description(const std::string& id, const std::string& role, std::uint64_t term) {
  Description made;
  made.set_coordinator_id(id);
  made.set_role(role);
  made.set_term(term);
  for (const char* member : {"a", "b", "c"}) made.add_coordinators()->set_id(member);
  return made;
}

TEST(RemoteCluster, HasVitalsOnlyIfTheLeaderReportsThem) {
  zkp::v1::ClusterDescription leader;
  leader.set_role("leader");
  leader.add_workers();
  auto& vitals = *leader.add_workers()->mutable_vitals();
  vitals.set_condition("slow");
  vitals.set_disk_delay_ms(3000);
  const auto workers = merge_descriptions({leader}).workers;
  EXPECT_FALSE(workers.at(0).vitals.has_value());
  EXPECT_EQ(workers.at(1).vitals.value().condition, WorkerCondition::slow);
  EXPECT_EQ(workers.at(1).vitals.value().disk_delay, std::chrono::seconds(3));
}

TEST(RemoteCluster, CombinesTheRepliesOfTheCoordinators) {
  Description leader = description("b", "leader", 7);
  auto& worker = *leader.add_workers();
  worker.set_id("worker-1");
  worker.set_state("active");
  worker.set_slots(4);
  worker.set_used(3);
  leader.set_problem("the store has not answered");
  const ClusterState state =
      merge_descriptions({description("a", "leader", 6), leader,
                          base::Error{base::ErrorCode::unavailable, "connection refused"}});
  EXPECT_EQ(state.leader.value().id, "b");
  EXPECT_EQ(state.leader.value().problem, "the store has not answered");
  EXPECT_EQ(state.term, 7U);
  ASSERT_EQ(state.coordinators.size(), 3U);
  EXPECT_EQ(state.coordinators[0].role, CoordinatorRole::leader)
      << "its own reply, even if it is outdated";
  EXPECT_EQ(state.coordinators[1].role, CoordinatorRole::leader);
  EXPECT_EQ(state.coordinators[1].problem, "the store has not answered");
  EXPECT_EQ(state.coordinators[2].role, CoordinatorRole::unreachable);
  ASSERT_EQ(state.workers.size(), 1U);
  EXPECT_EQ(state.workers[0].state, WorkerState::active);
  EXPECT_EQ(state.workers[0].used_slots, 3U);
}

TEST(RemoteCluster, ListsTheMembersWithoutALeader) {
  Description follower = description("a", "follower", 3);
  follower.add_workers()->set_id("worker-1");
  const ClusterState state = merge_descriptions({follower, description("c", "candidate", 3)});
  EXPECT_FALSE(state.leader);
  ASSERT_EQ(state.coordinators.size(), 3U);
  EXPECT_EQ(state.coordinators[2].role, CoordinatorRole::candidate);
  ASSERT_EQ(state.workers.size(), 1U);
  EXPECT_EQ(state.workers[0].state, WorkerState::unknown);
}

TEST(RemoteCluster, ToleratesTheNamesOfALaterRelease) {
  Description later = description("a", "observer", 1);
  later.add_workers()->set_state("asleep");
  later.mutable_workers(0)->mutable_vitals()->set_condition("hot");
  const ClusterState state = merge_descriptions({later});
  EXPECT_EQ(state.coordinators.at(0).role, CoordinatorRole::follower);
  EXPECT_EQ(state.workers.at(0).state, WorkerState::unknown);
  EXPECT_FALSE(state.workers.at(0).vitals);
}

TEST(RemoteCluster, IsEmptyWithoutReplies) {
  const ClusterState state =
      merge_descriptions({base::Error{base::ErrorCode::unavailable, "connection refused"}});
  EXPECT_FALSE(state.leader);
  EXPECT_TRUE(state.coordinators.empty());
}

TEST(RemoteCluster, FindsStandbysAndNonMembers) {
  Description leader = description("a", "leader", 3), without_log = description("b", "follower", 3);
  leader.mutable_coordinators(0)->set_voter(true);
  leader.mutable_coordinators(1)->set_voter(true);
  without_log.set_problem("it has no log");
  without_log.set_problem_is_of_raft(true);
  const auto found =
      merge_descriptions({leader, without_log, description("d", "candidate", 2)}).without_vote;
  ASSERT_EQ(found.size(), 3U);
  EXPECT_EQ(found[0].id + ": " + found[0].reason, "b: it has no log");
  EXPECT_TRUE((found[1].id + ": " + found[1].reason).starts_with("c: it is a standby"));
  EXPECT_TRUE((found[2].id + ": " + found[2].reason).starts_with("d: it is no member"));
}

TEST(RemoteCluster, ACoordinatorWithoutALogDoesNotHideTheMembers) {
  Description empty = description("a", "follower", 0);
  empty.clear_coordinators();
  EXPECT_EQ(merge_descriptions({empty, description("b", "candidate", 1)}).coordinators.size(), 3U);
}

}  // namespace
}  // namespace zkp::cluster::gateway
