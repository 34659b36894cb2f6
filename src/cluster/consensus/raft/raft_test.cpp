// Tests what the class Raft adds to Node: threads, and C-Raft's own disk I/O.
#include "cluster/consensus/raft/raft.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "cluster/consensus/raft/test_cluster.h"

namespace zkp::cluster::consensus::raft {
namespace {

using base::ErrorCode;

TEST(Raft, ACallbackMayCallConsensus) {
  TestCluster cluster(1);
  cluster.start_all();
  Raft& raft = cluster.raft(cluster.leader());
  Answer second;
  raft.propose({"worker-1", kDraining}, [&](const base::Status&) {
    EXPECT_EQ(raft.state().role, Role::leader);
    raft.propose({"worker-2", kDraining}, second.done());
  });
  EXPECT_TRUE(second.get().ok());
  EXPECT_EQ(raft.agreement()->workers.size(), 2U);
}

TEST(Raft, AnswersEachProposalOnceWhenStopped) {
  TestCluster cluster(1);
  cluster.start_all();
  Raft& raft = cluster.raft(cluster.leader());
  std::atomic<int> answers = 0, wrong = 0;
  for (int i = 0; i < 200; ++i) {
    raft.propose({fmt::format("worker-{}", i), kDraining}, [&](const base::Status& status) {
      ++answers;
      if (!status.ok() && status.error().code != ErrorCode::unavailable &&
          status.error().code != ErrorCode::failed_precondition &&
          status.error().code != ErrorCode::resource_exhausted) {
        ++wrong;
      }
    });
  }
  raft.stop();
  EXPECT_EQ(answers, 200);
  EXPECT_EQ(wrong, 0);
  EXPECT_EQ(raft.state().role, Role::follower);
  Answer late;
  raft.propose({"worker-1", kDraining}, late.done());
  EXPECT_EQ(late.get().error().code, ErrorCode::failed_precondition);
}

TEST(Raft, LimitsPendingRequests) {
  TestCluster cluster(1);
  cluster.start_all();
  Raft& raft = cluster.raft(cluster.leader());
  std::promise<void> reached, go_on;
  raft.propose({"worker-0", kDraining}, [&](const base::Status&) {
    reached.set_value();
    go_on.get_future().wait();
  });
  reached.get_future().wait();
  std::atomic<int> answers = 0, full = 0;
  constexpr int kProposals = 5000;
  for (int i = 0; i < kProposals; ++i) {
    raft.propose({"worker-1", kDraining}, [&](const base::Status& status) {
      if (!status.ok() && status.error().code == ErrorCode::resource_exhausted) ++full;
      ++answers;
    });
  }
  EXPECT_EQ(full, kProposals - 4096);
  go_on.set_value();
  EXPECT_TRUE(base::eventually([&] { return answers == kProposals; }));
}

int snapshots_of(TestCluster& cluster, int node) {
  const std::filesystem::directory_iterator files(cluster.options(node).data_dir);
  return static_cast<int>(std::count_if(begin(files), end(files), [](const auto& file) {
    return file.path().filename().native().starts_with("snapshot-");
  }));
}

class Snapshots : public testing::TestWithParam<Encryption> {};
INSTANTIATE_TEST_SUITE_P(Over, Snapshots, testing::Values(Encryption::none, Encryption::tls),
                         [](const auto& one) { return name_of(one.param); });

TEST_P(Snapshots, ServeForARestartAndForNewMembers) {
  TestCluster cluster(1, GetParam());
  cluster.options(1).snapshot_threshold = 16;
  cluster.options(1).snapshot_trailing = 4;
  cluster.start_all();
  for (int i = 0; i < 60; ++i) cluster.put(fmt::format("worker-{}", i), kDraining);
  EXPECT_TRUE(base::eventually([&] { return snapshots_of(cluster, 1) > 0; }));
  // A clean stop closes the log's segment, so that the next snapshot can drop it.
  cluster.stop(1);
  cluster.start_all();
  EXPECT_EQ(cluster.raft(cluster.leader()).agreement()->workers.size(), 60U);
  for (int i = 60; i < 100; ++i) cluster.put(fmt::format("worker-{}", i), kDraining);
  const int second = cluster.add_node();
  ASSERT_TRUE(cluster.start(second).ok());
  cluster.on_leader(
      [&](Raft& raft, Done done) { raft.add_member(cluster.member(second), std::move(done)); });
  const auto has_all = [](const Agreement& agreement) {
    return agreement.workers.size() == 100 && agreement.members.size() == 2;
  };
  EXPECT_TRUE(cluster.eventually_agree(has_all));
  EXPECT_GT(snapshots_of(cluster, second), 0);
  cluster.stop(second);
  ASSERT_TRUE(cluster.start(second).ok());
  EXPECT_TRUE(cluster.eventually_agree(has_all));
}

TEST(Raft, CanBeStoppedAtAnyTime) {
  TestCluster cluster(1);
  {
    Raft never_started(cluster.options(1));
    never_started.stop();
  }
  for (int round = 0; round < 5; ++round) {
    ASSERT_TRUE(cluster.start(1).ok());
    cluster.stop(1);
  }
  cluster.start_all();
  cluster.leader();
  cluster.raft(1).stop();
  const std::size_t announced = cluster.history().size();
  cluster.raft(1).stop();
  EXPECT_EQ(cluster.history().size(), announced);
}

}  // namespace
}  // namespace zkp::cluster::consensus::raft
