// Tests clusters in virtual time. The simulation itself checks that each term has one leader, and
// that no acknowledged record is lost.
#include "cluster/consensus/raft/node.h"

#include <algorithm>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "cluster/consensus/raft/test_simulation.h"

namespace zkp::cluster::consensus::raft {
namespace {

using base::ErrorCode;

const WorkerRecord kAsked{.draining = true, .quarantined = false, .reason = "asked to"};
const WorkerRecord kBadProof{.draining = false, .quarantined = true, .reason = "a bad proof"};

auto adding(const Member& member) {
  return [member](RaftNode& node, Done done) { node.add_member(member, std::move(done)); };
}
auto removing(int member) {
  return [member](RaftNode& node, Done done) {
    node.remove_member(Simulation::id_of(member), std::move(done));
  };
}
auto handing_to(const std::string& id) {
  return [id](RaftNode& node, Done done) { node.transfer(id, std::move(done)); };
}
auto proposing(const std::string& worker) {
  return [worker](RaftNode& node, Done done) { node.propose({worker, kAsked}, std::move(done)); };
}
auto has_members(const std::vector<Member>& members) {
  return [members](const Agreement& agreement) { return agreement.members == members; };
}
auto has_worker(const std::string& id) {
  return [id](const Agreement& agreement) { return agreement.workers.contains(id); };
}

TEST(Node, ElectsOneLeaderWhomAllKnow) {
  Simulation cluster(3);
  cluster.start_all();
  const int leader = cluster.leader();
  for (int node = 1; node <= 3; ++node) {
    const State state = cluster.state(node);
    EXPECT_EQ(state.role, node == leader ? Role::leader : Role::follower);
    EXPECT_EQ(state.node_id, Simulation::id_of(node));
    EXPECT_EQ(state.leader_address, cluster.member(leader).worker_address);
    EXPECT_GT(state.term, 0U);
    EXPECT_EQ(state.failure, "");
  }
  EXPECT_TRUE(
      cluster.all_agree(has_members({cluster.member(1), cluster.member(2), cluster.member(3)})));
}

TEST(Node, AgreesOnRecords) {
  Simulation cluster(3);
  cluster.start_all();
  cluster.put("worker-1", kAsked);
  cluster.put("worker-2", kAsked);
  cluster.put("worker-2", kBadProof);
  cluster.put("worker-2", kBadProof);
  cluster.put("worker-1", std::nullopt);
  EXPECT_TRUE(cluster.all_agree([&](const Agreement& agreement) {
    return agreement.workers == std::map<std::string, WorkerRecord>{{"worker-2", kBadProof}};
  }));
  const State state = cluster.state(cluster.leader());
  EXPECT_GT(state.commit_index, 1U);
  EXPECT_GE(state.commit_index, state.applied_index);
}

TEST(Node, ShowsARecordBeforeItIsAcknowledged) {
  Simulation cluster(1);
  cluster.start_all();
  bool shown = false;
  cluster.on_leader([&](RaftNode& node, Done done) {
    node.propose({"worker-1", kAsked}, [&, done](const base::Status& status) {
      shown = cluster.agreement(1)->workers.contains("worker-1");
      done(status);
    });
  });
  EXPECT_TRUE(shown);
}

TEST(Node, RefusesRequestsOnFollowers) {
  Simulation cluster(3);
  cluster.start_all();
  const int follower = cluster.a_follower();
  for (const Simulation::Request& request :
       {Simulation::Request(proposing("worker-1")), Simulation::Request(adding(cluster.member(1))),
        Simulation::Request(removing(1)), Simulation::Request(handing_to(""))}) {
    const base::Status status = cluster.ask(follower, request);
    ASSERT_FALSE(status.ok());
    EXPECT_EQ(status.error().code, ErrorCode::failed_precondition);
  }
  EXPECT_TRUE(cluster.agreement(follower)->workers.empty());
}

TEST(Node, LeadsInATermAboveTheMinimum) {
  Simulation cluster(3);
  std::uint64_t reached = 0;
  for (const std::uint64_t min : {57U, 5U, 1000U}) {
    for (int node = 1; node <= 3; ++node) cluster.options(node).min_term = min;
    cluster.start_all();
    const std::uint64_t term = cluster.state(cluster.leader()).term;
    EXPECT_GT(term, std::max(min, reached));
    reached = term;
    cluster.kill_all();
  }
}

TEST(Node, ReplacesALeaderThatIsKilled) {
  Simulation cluster(3);
  cluster.start_all();
  for (int round = 0; round < 5; ++round) {
    cluster.put(fmt::format("worker-{}", round), kBadProof);
    const int old_leader = cluster.leader();
    const std::uint64_t term = cluster.state(old_leader).term;
    cluster.kill(old_leader);
    const int leader = cluster.leader();
    EXPECT_NE(leader, old_leader);
    EXPECT_GT(cluster.state(leader).term, term);
    cluster.start(old_leader);
  }
  EXPECT_TRUE(
      cluster.all_agree([&](const Agreement& agreement) { return agreement.workers.size() == 5; }));
}

TEST(Node, HandsLeadershipOver) {
  Simulation cluster(3);
  cluster.start_all();
  for (int round = 0; round < 3; ++round) {
    const int target = cluster.a_follower();
    cluster.on_leader(handing_to(Simulation::id_of(target)));
    EXPECT_EQ(cluster.leader(), target);
  }
  const int leader = cluster.leader();
  EXPECT_TRUE(cluster.ask(leader, handing_to(Simulation::id_of(leader))).ok());
  EXPECT_EQ(cluster.ask(leader, handing_to("coordinator-9")).error().code, ErrorCode::not_found);
  EXPECT_TRUE(cluster.ask(leader, handing_to("")).ok());
  EXPECT_NE(cluster.leader(), leader);
}

TEST(Node, AnIsolatedLeaderStepsDownAndItsProposalsAreUncertain) {
  Simulation cluster(3);
  cluster.start_all();
  cluster.put("worker-1", kAsked);
  const int old_leader = cluster.leader();
  const std::uint64_t term = cluster.state(old_leader).term;
  cluster.isolate(old_leader);
  const base::Status lost = cluster.ask(old_leader, proposing("worker-2"));
  ASSERT_FALSE(lost.ok());
  EXPECT_EQ(lost.error().code, ErrorCode::unavailable);
  EXPECT_NE(cluster.state(old_leader).role, Role::leader);
  cluster.put("worker-3", kBadProof);
  cluster.isolate(old_leader, false);
  EXPECT_TRUE(cluster.all_agree([&](const Agreement& agreement) {
    return agreement.workers.contains("worker-1") && agreement.workers.contains("worker-3") &&
           !agreement.workers.contains("worker-2");
  }));
  EXPECT_GT(cluster.state(cluster.leader()).term, term);
}

// Raft's pre-votes prevent the disruption.
TEST(Node, AFollowerThatReturnsDoesNotUnseatTheLeader) {
  Simulation cluster(3);
  cluster.start_all();
  const int leader = cluster.leader();
  const int follower = cluster.a_follower();
  const std::uint64_t term = cluster.state(leader).term;
  cluster.isolate(follower);
  EXPECT_TRUE(cluster.run_until([&] { return cluster.state(follower).role == Role::candidate; }));
  cluster.put("worker-1", kAsked);
  cluster.isolate(follower, false);
  EXPECT_TRUE(cluster.all_agree(has_worker("worker-1")));
  EXPECT_EQ(cluster.leader(), leader);
  EXPECT_EQ(cluster.state(leader).term, term);
}

TEST(Node, LeavesTheClusterWhenItsVoteCannotBeWritten) {
  Simulation cluster(3);
  cluster.start_all();
  const int leader = cluster.leader();
  const int broken = cluster.a_follower();
  cluster.break_disk(broken);
  cluster.kill(leader);
  EXPECT_TRUE(cluster.run_until([&] { return !cluster.state(broken).failure.empty(); }));
  EXPECT_EQ(cluster.state(broken).failure, "the term cannot be written: the disk is broken");
  EXPECT_EQ(cluster.state(broken).role, Role::follower);
  EXPECT_EQ(cluster.state(broken).leader_id, "");
  EXPECT_EQ(cluster.ask(broken, proposing("worker-1")).error().code,
            ErrorCode::failed_precondition);
  cluster.run_for(std::chrono::seconds(1));  // The node's earlier messages arrive.
  const auto silent_from = static_cast<std::ptrdiff_t>(cluster.trace().size());
  cluster.start(leader);
  cluster.put("worker-1", kAsked);
  cluster.run_for(std::chrono::seconds(10));
  EXPECT_TRUE(std::none_of(
      cluster.trace().begin() + silent_from, cluster.trace().end(),
      [&](const std::string& line) { return line.ends_with(fmt::format(" from {}", broken)); }));
  cluster.kill(broken);
  cluster.break_disk(broken, false);
  cluster.start(broken);
  EXPECT_TRUE(cluster.all_agree(has_worker("worker-1")));
}

TEST(Node, AddsAVoterAndRemovesOne) {
  Simulation cluster(3);
  cluster.start_all();
  cluster.put("worker-1", kAsked);
  const int fourth = cluster.add_node();
  cluster.start(fourth);
  for (int time = 0; time < 2; ++time) cluster.on_leader(adding(cluster.member(fourth)));
  EXPECT_TRUE(cluster.all_agree(has_members(
      {cluster.member(1), cluster.member(2), cluster.member(3), cluster.member(fourth)})));
  EXPECT_TRUE(cluster.agreement(fourth)->workers.contains("worker-1"));

  for (int time = 0; time < 2; ++time) cluster.on_leader(removing(1));
  cluster.kill(1);
  EXPECT_TRUE(cluster.all_agree(
      has_members({cluster.member(2), cluster.member(3), cluster.member(fourth)})));
  // Two of three remain, so the new member's vote is needed.
  cluster.kill(2);
  cluster.put("worker-2", kAsked);
}

// C-Raft handles a change that is received together with other entries incorrectly.
TEST(Node, ChangesMembersAfterItReceivedAChangeInABatch) {
  Simulation cluster(3);
  cluster.start_all();
  const int follower = cluster.a_follower();
  const int fourth = cluster.add_node();
  cluster.isolate(follower);
  cluster.put("worker-1", kAsked);
  cluster.on_leader(adding(cluster.member(fourth, false)));
  cluster.put("worker-2", kAsked);
  cluster.isolate(follower, false);
  EXPECT_TRUE(cluster.all_agree(has_members(
      {cluster.member(1), cluster.member(2), cluster.member(3), cluster.member(fourth, false)})));
  cluster.on_leader(handing_to(Simulation::id_of(follower)));
  EXPECT_EQ(cluster.leader(), follower);
  cluster.on_leader(removing(fourth));
  EXPECT_TRUE(
      cluster.all_agree(has_members({cluster.member(1), cluster.member(2), cluster.member(3)})));
}

TEST(Node, KeepsAMemberOnStandbyUntilItIsToVote) {
  Simulation cluster(1);
  cluster.start_all();
  const int second = cluster.add_node();
  cluster.start(second);
  EXPECT_TRUE(cluster.agreement(second)->members.empty());
  cluster.on_leader(adding(cluster.member(second, false)));
  cluster.put("worker-1", kAsked);
  EXPECT_TRUE(cluster.all_agree(has_members({cluster.member(1), cluster.member(second, false)})));
  EXPECT_TRUE(cluster.all_agree(has_worker("worker-1")));
  EXPECT_EQ(cluster.ask(1, handing_to(Simulation::id_of(second))).error().code,
            ErrorCode::failed_precondition);
  cluster.on_leader(adding(cluster.member(second)));
  EXPECT_TRUE(cluster.all_agree(has_members({cluster.member(1), cluster.member(second)})));
}

TEST(Node, RefusesMembersWithAddressesThatAreInUse) {
  Simulation cluster(1);
  cluster.start_all();
  cluster.leader();
  Member same_address = cluster.member(1);
  same_address.id = "coordinator-9";
  Member moved = cluster.member(1);
  moved.raft_address = "elsewhere:1";
  Member nameless = cluster.member(1);
  nameless.id = "";
  EXPECT_EQ(cluster.ask(1, adding(same_address)).error().code, ErrorCode::conflict);
  EXPECT_EQ(cluster.ask(1, adding(moved)).error().code, ErrorCode::conflict);
  EXPECT_EQ(cluster.ask(1, adding(nameless)).error().code, ErrorCode::invalid_argument);
}

TEST(Node, KeepsTheLastVoter) {
  Simulation cluster(1);
  cluster.start_all();
  cluster.leader();
  EXPECT_EQ(cluster.ask(1, removing(1)).error().code, ErrorCode::failed_precondition);
  EXPECT_EQ(cluster.ask(1, handing_to("")).error().code, ErrorCode::not_found);
}

TEST(Node, ALeaderThatRemovesItselfStepsDown) {
  Simulation cluster(3);
  cluster.start_all();
  const int old_leader = cluster.leader();
  cluster.on_leader(removing(old_leader));
  EXPECT_TRUE(cluster.run_until([&] { return cluster.state(old_leader).role != Role::leader; }));
  cluster.kill(old_leader);
  cluster.put("worker-1", kAsked);
  EXPECT_TRUE(
      cluster.all_agree([](const Agreement& agreement) { return agreement.members.size() == 2; }));
}

TEST(Node, ResumesTheAdditionOfAMemberThatWasDown) {
  Simulation cluster(1);
  cluster.start_all();
  cluster.put("worker-1", kAsked);
  const int second = cluster.add_node();
  std::optional<base::Status> meanwhile;
  const base::Status down = cluster.ask(1, [&](RaftNode& node, Done done) {
    node.add_member(cluster.member(second), std::move(done));
    node.remove_member("coordinator-9", [&](const base::Status& status) { meanwhile = status; });
  });
  EXPECT_EQ(meanwhile->error().code, ErrorCode::conflict);
  ASSERT_FALSE(down.ok());
  EXPECT_EQ(down.error().code, ErrorCode::unavailable);
  EXPECT_TRUE(cluster.all_agree(has_members({cluster.member(1), cluster.member(second, false)})));
  cluster.start(second);
  cluster.on_leader(adding(cluster.member(second)));
  EXPECT_TRUE(cluster.all_agree(has_members({cluster.member(1), cluster.member(second)})));
}

TEST(Node, EndsAChangeOfMembersWhenItCloses) {
  Simulation cluster(1);
  cluster.start_all();
  cluster.leader();
  const int second = cluster.add_node();
  std::optional<base::Status> outcome;
  EXPECT_FALSE(cluster
                   .ask(1,
                        [&](RaftNode& node, Done done) {
                          node.add_member(cluster.member(second),
                                          [&](const base::Status& status) { outcome = status; });
                          node.add_member(cluster.member(second), std::move(done));
                        })
                   .ok());
  cluster.kill(1);
  ASSERT_TRUE(outcome);
  EXPECT_EQ(outcome->error().code, ErrorCode::unavailable);
}

// Starts the node again with an empty disk, as a new volume would.
void lose_disk(Simulation& cluster, int node) {
  cluster.kill(node);
  cluster.wipe_disk(node);
  cluster.options(node).bootstrap_members.clear();
  cluster.start(node);
}

TEST(Node, ReturnsAfterItsDiskWasWiped) {
  Simulation cluster(3);
  cluster.start_all();
  cluster.put("worker-1", kAsked);
  const int lost = cluster.a_follower();
  lose_disk(cluster, lost);
  cluster.on_leader(removing(lost));
  cluster.on_leader(adding(cluster.member(lost)));
  EXPECT_TRUE(
      cluster.all_agree(has_members({cluster.member(1), cluster.member(2), cluster.member(3)})));
  EXPECT_TRUE(cluster.all_agree(has_worker("worker-1")));
}

TEST(Node, JoinsByItselfIfItIsAMemberThatNeverRan) {
  Simulation cluster(3);
  cluster.options(3).bootstrap_members.clear();
  cluster.start(1);
  cluster.start(2);
  cluster.put("worker-1", kAsked);
  cluster.start(3);
  EXPECT_FALSE(cluster.state(3).voter);
  ASSERT_TRUE(cluster.run_until([&] { return cluster.state(3).is_caught_up_voter(); }));
  cluster.kill(1);
  cluster.put("worker-2", kAsked);
}

TEST(Node, AMemberThatHasLostItsDiskIsRemovedBeforeItIsAdded) {
  for (const bool bootstraps : {false, true}) {
    Simulation cluster(3);
    cluster.start_all();
    cluster.put("worker-1", kAsked);
    ASSERT_TRUE(cluster.all_agree(has_worker("worker-1")));
    const int leader = cluster.leader(), lost = cluster.a_follower();
    cluster.kill(lost);
    cluster.wipe_disk(lost);
    if (!bootstraps) cluster.options(lost).bootstrap_members.clear();
    cluster.start(lost);
    cluster.put("worker-2", kAsked);
    cluster.run_for(std::chrono::seconds(10));
    EXPECT_EQ(cluster.leader(), leader);
    EXPECT_FALSE(cluster.state(lost).caught_up);
    const base::Status too_early = cluster.ask(leader, adding(cluster.member(lost)));
    ASSERT_FALSE(too_early.ok());
    EXPECT_EQ(too_early.error().code, ErrorCode::conflict);
    cluster.on_leader(removing(lost));
    cluster.on_leader(adding(cluster.member(lost)));
    EXPECT_TRUE(cluster.run_until([&] { return cluster.state(lost).is_caught_up_voter(); }));
  }
}

// The start of the log names the node as a voter.
TEST(Node, DoesNotVoteWithAPartOfItsFirstLog) {
  Simulation cluster(3);
  cluster.start_all();
  const int leader = cluster.leader(), lost = cluster.a_follower(), third = 6 - leader - lost;
  for (int i = 0; i < 200; ++i) cluster.put(fmt::format("worker-{}", i), kAsked);
  ASSERT_TRUE(cluster.all_agree(has_worker("worker-199")));
  cluster.kill(third);
  cluster.put("last", kAsked);
  cluster.kill(leader);
  lose_disk(cluster, lost);
  cluster.isolate(lost);
  cluster.start(leader);
  cluster.start(third);
  ASSERT_TRUE(cluster.run_until([&] { return cluster.state(leader).role == Role::leader; }));
  cluster.isolate(lost, false);
  ASSERT_TRUE(cluster.run_until([&] { return cluster.agreement(lost)->workers.size() > 1; }));
  cluster.kill(leader);
  cluster.run_for(std::chrono::seconds(10));
  ASSERT_FALSE(cluster.agreement(lost)->workers.contains("last"));
  EXPECT_FALSE(cluster.state(lost).voter);
  EXPECT_NE(cluster.state(third).role, Role::leader);
  cluster.start(leader);
  EXPECT_TRUE(cluster.run_until([&] { return cluster.state(lost).is_caught_up_voter(); }));
}

TEST(Node, WithoutALogItIgnoresALeaderThatTheStoreHasLeftBehind) {
  Simulation cluster(3);
  cluster.start(1);
  cluster.start(2);
  cluster.options(3).min_term = cluster.state(cluster.leader()).term + 1;
  cluster.options(3).bootstrap_members.clear();
  cluster.start(3);
  cluster.put("worker-1", kAsked);
  cluster.run_for(std::chrono::seconds(5));
  EXPECT_EQ(cluster.state(3).leader_id, "");
  EXPECT_EQ(cluster.state(3).commit_index, 0U);
}

TEST(Node, IsACaughtUpVoterUnderLoadButNotAsAStandbyOrAfterItsRemoval) {
  Simulation cluster(3);
  const int fourth = cluster.add_node();
  const auto is_ready = [&] { return cluster.state(fourth).is_caught_up_voter(); };
  for (int node = 1; node <= 3; ++node) cluster.start(node);
  cluster.leader();
  cluster.start(fourth);
  cluster.on_leader(adding(cluster.member(fourth, false)));
  ASSERT_TRUE(cluster.run_until([&] { return cluster.state(fourth).caught_up; }));
  EXPECT_FALSE(is_ready());
  cluster.on_leader(adding(cluster.member(fourth)));
  ASSERT_TRUE(cluster.run_until(is_ready));
  for (int i = 0; i < 500; ++i) {
    cluster.propose_to_leaders({fmt::format("worker-{}", i), kAsked});
    cluster.run_for(Simulation::Duration(1));
    ASSERT_TRUE(is_ready());
  }
  cluster.on_leader(removing(fourth));
  EXPECT_TRUE(cluster.run_until([&] { return !is_ready(); }));
  EXPECT_FALSE(cluster.run_until(is_ready));
}

TEST(Node, AStandbyStopsNamingALeaderThatIsGone) {
  Simulation cluster(1);
  const int second = cluster.add_node();
  cluster.start_all();
  cluster.on_leader(adding(cluster.member(second, false)));
  EXPECT_EQ(cluster.leader(), 1);
  cluster.kill(1);
  EXPECT_TRUE(cluster.run_until([&] { return cluster.state(second).leader_id.empty(); }));
}

TEST(Node, NeverNamesTheOldLeaderWithTheNewTerm) {
  Simulation cluster(3);
  cluster.start_all();
  std::map<std::uint64_t, std::set<std::string>> named;  // The key is the term.
  for (int round = 0; round < 5; ++round) {
    const int target = cluster.a_follower();
    EXPECT_TRUE(cluster
                    .ask(cluster.leader(),
                         [&](RaftNode& node, const Done& done) {
                           node.transfer(Simulation::id_of(target), [](const base::Status&) {});
                           done({});
                         })
                    .ok());
    ASSERT_TRUE(cluster.run_until([&] {
      for (int node = 1; node <= 3; ++node) {
        const State state = cluster.state(node);
        if (!state.leader_id.empty()) named[state.term].insert(state.leader_id);
      }
      return cluster.state(target).role == Role::leader;
    }));
  }
  EXPECT_GE(named.size(), 5U);
  for (const auto& [term, leaders] : named) EXPECT_EQ(leaders.size(), 1U) << "term " << term;
}

Member at_service(Member member) {
  member.raft_address = member.id + ".service:1";
  member.worker_address = member.id + ".service:2";
  member.http_address = member.id + ".service:3";
  return member;
}

TEST(Node, ReportsTheAddressesOfPeersWithoutStoringThem) {
  Simulation cluster(3);
  const std::vector stored{cluster.member(1), cluster.member(2), cluster.member(3)};
  const std::vector reached{at_service(stored[0]), at_service(stored[1]), at_service(stored[2])};
  for (int node = 1; node <= 3; ++node) {
    cluster.options(node).peers = reached;
    cluster.options(node).peers.push_back(at_service({.id = "no-member"}));
  }
  cluster.start_all();
  const int leader = cluster.leader();
  EXPECT_TRUE(cluster.all_agree(has_members(reached)));
  for (int node = 1; node <= 3; ++node) {
    EXPECT_EQ(cluster.state(node).leader_address, Simulation::id_of(leader) + ".service:2");
  }
  EXPECT_TRUE(cluster.ask(leader, adding(stored[1])).ok());
  EXPECT_TRUE(cluster.ask(leader, adding(reached[1])).ok());
  Member moved = stored[1], intruder = reached[1];
  moved.raft_address = "elsewhere:1";
  intruder.id = "coordinator-9";
  EXPECT_EQ(cluster.ask(leader, adding(moved)).error().code, ErrorCode::conflict);
  EXPECT_EQ(cluster.ask(leader, adding(intruder)).error().code, ErrorCode::conflict);

  cluster.kill_all();
  for (int node = 1; node <= 3; ++node) cluster.options(node).peers.clear();
  cluster.start_all();
  cluster.leader();
  EXPECT_TRUE(cluster.all_agree(has_members(stored)));
}

TEST(Node, AddsAMemberAgainOnlyWithTheAddressesOfTheLogOrOfPeers) {
  for (const bool stores_peer : {false, true}) {
    Simulation cluster(1);
    const int second = cluster.add_node();
    const Member own = cluster.member(second), peer = at_service(own);
    cluster.options(1).peers = cluster.options(second).peers = {peer};
    cluster.start(1);
    cluster.start(second);
    Member standby = stores_peer ? peer : own, moved = peer;
    standby.voter = false;
    moved.raft_address = "elsewhere:1";
    const auto is_refused = [&] {
      const base::Status status = cluster.ask(1, adding(moved));
      return !status.ok() && status.error().code == ErrorCode::conflict;
    };
    cluster.on_leader(adding(standby));
    EXPECT_TRUE(is_refused());
    EXPECT_TRUE(cluster.ask(1, adding(peer)).ok());
    EXPECT_TRUE(cluster.all_agree(has_members({cluster.member(1), peer})));
    EXPECT_TRUE(is_refused());
  }
}

// A heartbeat overtakes the snapshot while the leader loads that from its disk. The new member
// rejects the heartbeat, and the leader sends the snapshot again. AddressSanitizer finds leaks.
TEST(Node, FreesASnapshotThatArrivesAgain) {
  Simulation cluster(1);
  cluster.options(1).snapshot_threshold = 16;
  cluster.options(1).snapshot_trailing = 4;
  cluster.options(1).heartbeat = Simulation::Duration(1);
  cluster.start_all();
  for (int i = 0; i < 40; ++i) cluster.put(fmt::format("worker-{}", i), kAsked);
  const int second = cluster.add_node();
  cluster.start(second);
  cluster.on_leader(adding(cluster.member(second)));
  EXPECT_TRUE(cluster.all_agree(has_worker("worker-39")));
  EXPECT_GT(std::ranges::count_if(cluster.trace(),
                                  [](const std::string& event) {
                                    return event.ends_with("2 receives snapshot from 1");
                                  }),
            1);
}

// Kills, isolates and restarts nodes, and loses messages, while records are proposed.
std::vector<std::string> run_with_faults(std::uint64_t seed) {
  Simulation cluster(3, seed);
  for (int node = 1; node <= 3; ++node) {
    cluster.options(node).snapshot_threshold = 40;
    cluster.options(node).snapshot_trailing = 10;
  }
  cluster.start_all();
  for (int proposal = 0; proposal < 600; ++proposal) {
    const int node = 1 + static_cast<int>(cluster.random(3));
    switch (cluster.random(60)) {
      case 0:
        cluster.isolate(node);
        break;
      case 8:
        cluster.disconnect(node, node % 3 + 1);
        break;
      case 1:
        if (cluster.runs(node)) cluster.kill(node);
        break;
      case 2:
        cluster.lose_messages(static_cast<unsigned>(cluster.random(50)));
        break;
      case 3:
      case 4:
      case 5:
        if (cluster.runs(node)) cluster.kill(node);
        cluster.start(node);
        break;
      case 6:
      case 7:
        for (int one = 1; one <= 3; ++one) cluster.isolate(one, false);
        cluster.start_all();
        break;
      default:
        break;
    }
    cluster.propose_to_leaders(
        {fmt::format("worker-{}", proposal), WorkerRecord{.draining = true}});
    cluster.run_for(Simulation::Duration(cluster.random(200)));
  }
  for (int node = 1; node <= 3; ++node) cluster.isolate(node, false);
  cluster.lose_messages(0);
  cluster.start_all();
  cluster.put("last", WorkerRecord{});
  const auto expected = cluster.agreement(cluster.leader());
  EXPECT_TRUE(cluster.all_agree(
      [&](const Agreement& agreement) { return agreement.workers == expected->workers; }));
  EXPECT_GT(cluster.acknowledged().size(), 50U);
  return cluster.trace();
}

TEST(Node, KeepsAcknowledgedRecordsDespiteFaults) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    SCOPED_TRACE(fmt::format("seed {}", seed));
    run_with_faults(seed);
  }
}

TEST(Simulation, GivesTheSameHistoryForTheSameSeed) {
  const auto history = run_with_faults(1);
  EXPECT_EQ(run_with_faults(1), history);
  EXPECT_NE(run_with_faults(2), history);
}

}  // namespace
}  // namespace zkp::cluster::consensus::raft
