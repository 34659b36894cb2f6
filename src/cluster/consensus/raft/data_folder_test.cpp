#include "cluster/consensus/raft/data_folder.h"

#include <algorithm>
#include <csignal>
#include <fstream>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/resource.h>

#include "base/os/new_file.h"
#include "base/random.h"
#include "cluster/consensus/raft/test_cluster.h"

namespace zkp::cluster::consensus::raft {
namespace {

namespace fs = std::filesystem;
using base::ErrorCode;
using testing::HasSubstr;
using testing::Not;

std::vector<std::string> names_in(const fs::path& folder) {
  std::vector<std::string> names;
  for (const auto& entry : fs::directory_iterator(folder)) {
    names.push_back(entry.path().filename().native());
  }
  std::sort(names.begin(), names.end());
  return names;
}

bool is_segment(const std::string& name) {
  return name.contains('-') && name.find_first_not_of("0123456789-") == std::string::npos;
}

std::string read(const fs::path& path) { return base::read_file(path).value(); }
void write(const fs::path& path, const std::string& content) {
  std::ofstream(path, std::ios::binary | std::ios::trunc) << content;
}

// Fills the folder of a cluster of one node, and stops it.
void fill(TestCluster& cluster, bool snapshots) {
  if (snapshots) {
    cluster.options(1).snapshot_threshold = 16;
    cluster.options(1).snapshot_trailing = 4;
  }
  for (int round = 0; round < 2; ++round) {
    cluster.start_all();
    for (int i = 0; i < 40; ++i) cluster.put("worker-" + std::to_string(i), kDraining);
    cluster.stop(1);
  }
}

// Expects that the node fails to start with this code, and returns the error's message.
std::string failed_start(TestCluster& cluster, int node, ErrorCode code) {
  const base::Status status = cluster.start(node);
  EXPECT_FALSE(status.ok());
  if (status.ok()) return "";
  EXPECT_EQ(status.error().code, code) << status.error().message;
  return status.error().message;
}

TEST(DataFolder, RefusesADamagedSegmentByName) {
  TestCluster cluster(1);
  fill(cluster, false);
  const fs::path& folder = cluster.options(1).data_dir;
  const auto names = names_in(folder);
  const auto segment = std::find_if(names.rbegin(), names.rend(), is_segment);
  ASSERT_NE(segment, names.rend());
  std::string content = read(folder / *segment);
  content[content.size() / 2] = static_cast<char>(content[content.size() / 2] ^ 1);
  write(folder / *segment, content);
  for (int attempt = 0; attempt < 2; ++attempt) {
    const std::string message = failed_start(cluster, 1, ErrorCode::data_loss);
    EXPECT_THAT(message, HasSubstr(*segment));
    EXPECT_THAT(message, HasSubstr(folder.native()));
    EXPECT_THAT(message, HasSubstr("zkp cluster remove coordinator-1"));
  }
  // A failed start does not change the folder.
  EXPECT_EQ(names_in(folder), names);
}

// Whichever file is damaged, the node starts or returns an error.
TEST(DataFolder, SurvivesAnyDamageToItsFiles) {
  TestCluster cluster(1);
  fill(cluster, true);
  const fs::path folder = cluster.options(1).data_dir;
  const fs::path copy = folder.native() + ".copy";
  fs::copy(folder, copy, fs::copy_options::recursive);
  base::SeededRandom random(20261125);
  int refused = 0;
  for (const std::string& name : names_in(copy)) {
    const std::string content = read(copy / name);
    for (int kind = 0; kind < 8; ++kind) {
      fs::remove_all(folder);
      fs::copy(copy, folder, fs::copy_options::recursive);
      std::string damaged = content;
      if (kind == 0) {
        fs::remove(folder / name);
      } else if (kind < 4) {
        damaged.resize(content.size() * static_cast<std::size_t>(kind - 1) / 3);
        write(folder / name, damaged);
      } else if (!damaged.empty()) {
        damaged[random.next_u64() % damaged.size()] ^= static_cast<char>(1U << (kind - 1));
        write(folder / name, damaged);
      }
      const base::Status status = cluster.start(1);
      if (!status.ok()) {
        ++refused;
        EXPECT_FALSE(status.error().message.empty());
        EXPECT_NE(status.error().code, ErrorCode::internal) << status.error().message;
      } else {
        cluster.stop(1);
      }
    }
  }
  EXPECT_GT(refused, 10);
}

TEST(DataFolder, RefusesLostMetadata) {
  TestCluster cluster(1);
  fill(cluster, false);
  const fs::path& folder = cluster.options(1).data_dir;
  fs::remove(folder / "metadata1");
  write(folder / "metadata2", "too short");
  const std::string message = failed_start(cluster, 1, ErrorCode::data_loss);
  EXPECT_THAT(message, HasSubstr("metadata1"));
  EXPECT_THAT(message, HasSubstr("zkp cluster add"));
}

TEST(DataFolder, RefusesADamagedSnapshot) {
  TestCluster cluster(1);
  fill(cluster, true);
  const fs::path& folder = cluster.options(1).data_dir;
  int damaged = 0;
  for (const std::string& name : names_in(folder)) {
    if (!name.starts_with("snapshot-") || name.ends_with(".meta")) continue;
    std::string content = read(folder / name);
    content.back() = static_cast<char>(content.back() ^ 1);
    content[content.size() / 2] = static_cast<char>(content[content.size() / 2] ^ 1);
    write(folder / name, content);
    ++damaged;
  }
  ASSERT_GT(damaged, 0);
  EXPECT_THAT(failed_start(cluster, 1, ErrorCode::data_loss), HasSubstr("snapshot"));
}

TEST(DataFolder, BelongsToOneCoordinatorOfOneCluster) {
  TestCluster cluster(2);
  cluster.start_all();
  cluster.stop_all();
  const fs::path own = cluster.options(2).data_dir;
  cluster.options(2).data_dir = cluster.options(1).data_dir;
  EXPECT_THAT(failed_start(cluster, 2, ErrorCode::failed_precondition), HasSubstr("coordinator-1"));
  cluster.options(2).data_dir = own;
  cluster.options(2).cluster_id = "another";
  EXPECT_FALSE(cluster.start(2).ok());
  fs::remove(own / "owner");
  failed_start(cluster, 2, ErrorCode::data_loss);
}

TEST(DataFolder, ServesOneProcessAtATime) {
  TestCluster cluster(1);
  cluster.start_all();
  cluster.leader();
  RaftOptions options = cluster.options(1);
  options.self.raft_address = free_address();
  options.bootstrap_members.clear();
  Raft second(options);
  const base::Status status = second.start([](const State&) {});
  ASSERT_FALSE(status.ok());
  EXPECT_EQ(status.error().code, ErrorCode::unavailable);
  EXPECT_THAT(status.error().message, HasSubstr("uses this folder"));
  cluster.put("worker-1", kDraining);
}

TEST(DataFolder, MustBeAFolderThatCanBeMade) {
  TestCluster cluster(1);
  const base::TemporaryFolder folder;
  write(folder.path() / "file", "a file");
  cluster.options(1).data_dir = folder.path() / "file" / "raft";
  EXPECT_THAT(failed_start(cluster, 1, ErrorCode::unavailable), HasSubstr("file/raft"));
}

TEST(DataFolder, UndoesABootstrapThatWasCutShort) {
  TestCluster cluster(1);
  fill(cluster, false);
  write(cluster.options(1).data_dir / "bootstrapping", "");
  cluster.start_all();
  EXPECT_TRUE(cluster.raft(cluster.leader()).agreement()->workers.empty());
  EXPECT_THAT(names_in(cluster.options(1).data_dir), Not(testing::Contains("bootstrapping")));
}

TEST(DataFolder, IsNotBootstrappedTwice) {
  TestCluster cluster(1);
  fill(cluster, false);
  cluster.options(1).bootstrap_members.push_back(
      {.id = "coordinator-2", .raft_address = free_address()});
  cluster.start_all();
  EXPECT_EQ(cluster.raft(cluster.leader()).agreement()->members.size(), 1U);
}

TEST(DataFolder, TiesANodeToTheAddressOthersKnow) {
  TestCluster cluster(1);
  fill(cluster, false);
  cluster.options(1).bootstrap_members.clear();
  cluster.options(1).self.raft_address = free_address();
  failed_start(cluster, 1, ErrorCode::failed_precondition);
}

// Simulates a full disk: no file can grow above the limit.
class FileSizeLimit {
 public:
  explicit FileSizeLimit(rlim_t bytes) {
    old_handler_ = std::signal(SIGXFSZ, SIG_IGN);
    ::getrlimit(RLIMIT_FSIZE, &old_);
    rlimit limit = old_;
    limit.rlim_cur = bytes;
    ::setrlimit(RLIMIT_FSIZE, &limit);
  }
  ~FileSizeLimit() {
    ::setrlimit(RLIMIT_FSIZE, &old_);
    std::signal(SIGXFSZ, old_handler_);
  }

 private:
  rlimit old_{};
  void (*old_handler_)(int);
};

TEST(DataFolder, SaysThatTheDiskIsFull) {
  for (const rlim_t bytes : {0U, 16U, 40U, 2000U}) {
    TestCluster cluster(1);
    base::Status status;
    {
      const FileSizeLimit limit(bytes);
      status = cluster.start(1);
      cluster.stop_all();
    }
    ASSERT_FALSE(status.ok()) << bytes;
    EXPECT_THAT(status.error().message, HasSubstr(cluster.options(1).data_dir.native()));
    // Once there is space, it starts normally.
    const base::Status later = cluster.start(1);
    ASSERT_TRUE(later.ok()) << later.error().message;
    cluster.put("worker-1", kDraining);
  }
}

TEST(DataFolder, HasNoOwnerUntilItsNameIsOnDisk) {
  const base::TemporaryFolder folder;
  const auto claim = [&]() -> base::Status {
    ZKP_CHECK(DataFolder::open(folder.path(), {.cluster_id = "a", .node_id = "coordinator-1"}));
    return {};
  };
  ASSERT_TRUE(base::FolderLock::take(folder.path()).ok());  // Locking creates the lock file.
  base::expect_harmless_faults(folder.path(), claim);
}

TEST(DataFolder, TheNodeLeavesWhenTheLogCannotBeWritten) {
  TestCluster cluster(1);
  cluster.start_all();
  cluster.put("worker-1", kDraining);
  Raft& raft = cluster.raft(1);
  {
    const FileSizeLimit limit(16);
    Answer answer;
    raft.propose({"worker-2", kDraining}, answer.done());
    const base::Status status = answer.get();
    ASSERT_FALSE(status.ok());
    EXPECT_EQ(status.error().code, ErrorCode::unavailable);
    EXPECT_TRUE(base::eventually([&] { return !raft.state().failure.empty(); }));
  }
  EXPECT_THAT(raft.state().failure, HasSubstr("the log cannot be written"));
  EXPECT_EQ(raft.state().role, Role::follower);
  cluster.stop(1);
  // Once there is space, it continues with all records.
  ASSERT_TRUE(cluster.start(1).ok());
  cluster.put("worker-3", kDraining);
  EXPECT_TRUE(cluster.raft(1).agreement()->workers.contains("worker-1"));
}

TEST(DataFolder, StopsWhileAWriteFails) {
  TestCluster cluster(1);
  cluster.start_all();
  cluster.leader();
  {
    const FileSizeLimit limit(16);
    Answer answer;
    cluster.raft(1).propose({"worker-1", kDraining}, answer.done());
    cluster.stop(1);
    EXPECT_FALSE(answer.get().ok());
  }
  ASSERT_TRUE(cluster.start(1).ok());
  cluster.put("worker-2", kDraining);
}

TEST(DataFolder, ANodeThatWasKilledWhileItWaitedStartsAgain) {
  TestCluster cluster(1);
  const fs::path folder = cluster.options(1).data_dir, copy = folder.native() + ".copy";
  const std::vector<Member> members = std::exchange(cluster.options(1).bootstrap_members, {});
  ASSERT_TRUE(cluster.start(1).ok());
  ASSERT_TRUE(base::eventually([&] { return fs::exists(folder / "open-1"); }));
  // A kill leaves the files as they are now, whereas a stop deletes the empty segments.
  fs::create_directory(copy);
  std::error_code renamed_meanwhile;
  for (const std::string& name : names_in(folder)) {
    fs::copy_file(folder / name, copy / name, renamed_meanwhile);
  }
  for (const bool bootstraps : {false, true}) {
    cluster.stop(1);
    fs::remove_all(folder);
    fs::copy(copy, folder);
    if (bootstraps) cluster.options(1).bootstrap_members = members;
    const base::Status status = cluster.start(1);
    ASSERT_TRUE(status.ok()) << status.error().message;
    EXPECT_EQ(fs::exists(folder / "joining"), !bootstraps);
  }
  cluster.put("worker-1", kDraining);
}

TEST(DataFolder, KeepsTheLogOfAJoiningNodeThatHasLostItsMetadata) {
  TestCluster cluster(1);
  fill(cluster, false);
  const fs::path& folder = cluster.options(1).data_dir;
  for (const char* name : {"metadata1", "metadata2"}) fs::remove(folder / name);
  write(folder / "joining", "");
  const auto names = names_in(folder);
  failed_start(cluster, 1, ErrorCode::data_loss);
  EXPECT_EQ(names_in(folder), names);
}

TEST(Joining, AFollowerWithoutALogIsMarkedAtItsStart) {
  TestCluster cluster(3);
  cluster.start_all();
  const int lost = cluster.a_follower();
  cluster.stop_all();
  const fs::path& folder = cluster.options(lost).data_dir;
  cluster.options(lost).bootstrap_members.clear();
  // An old folder has a term without a log if its node has only heard the leader.
  for (const bool keeps_term : {true, false}) {
    for (const std::string& name : names_in(folder)) {
      if (!keeps_term || is_segment(name) || name.starts_with("open-")) fs::remove(folder / name);
    }
    ASSERT_TRUE(cluster.start(lost).ok());
    EXPECT_TRUE(fs::exists(folder / "joining")) << keeps_term;
    cluster.stop(lost);
  }
}

TEST(CatchUp, AFollowerWhoseRepliesDoNotArriveHasNotCaughtUp) {
  TestCluster cluster(3);
  cluster.start_all();
  const int cut = cluster.a_follower();
  const auto state = [&] { return cluster.raft(cut).state(); };
  ASSERT_TRUE(base::eventually([&] { return state().caught_up; }));
  cluster.stop(cut);
  for (int node = 1; node <= 3; ++node) {
    if (node == cut) continue;
    cluster.options(cut).peers.push_back(cluster.member(node));
    cluster.options(cut).peers.back().raft_address = free_address();
  }
  ASSERT_TRUE(cluster.start(cut).ok());
  bool has_caught_up = false;
  ASSERT_TRUE(base::eventually([&] {
    const State now = state();
    has_caught_up = now.caught_up;
    return now.caught_up || now.cannot_reach_leader;
  }));
  EXPECT_FALSE(has_caught_up);
  cluster.stop(cut);
  cluster.options(cut).peers.clear();
  ASSERT_TRUE(cluster.start(cut).ok());
  EXPECT_TRUE(base::eventually([&] { return state().is_caught_up_voter(); }));
}

TEST(Joining, ANodeKeepsJoiningOverARestartUntilItHasCaughtUp) {
  TestCluster cluster(3);
  cluster.options(3).bootstrap_members.clear();
  const auto marker = cluster.options(3).data_dir / "joining";
  cluster.start_all();
  const auto has_joined = [&] {
    return cluster.raft(3).state().is_caught_up_voter() && !std::filesystem::exists(marker);
  };
  ASSERT_TRUE(base::eventually(has_joined));
  cluster.put("worker-1", kDraining);
  ASSERT_TRUE(cluster.eventually_agree([](const Agreement& one) { return !one.workers.empty(); }));
  cluster.stop_all();
  ASSERT_TRUE(base::write_file(marker, {}).ok());
  ASSERT_TRUE(cluster.start(3).ok());
  ASSERT_TRUE(base::eventually([&] { return cluster.raft(3).state().term > 0; }));
  EXPECT_FALSE(cluster.raft(3).state().voter);
  cluster.start_all();
  EXPECT_TRUE(base::eventually(has_joined));
}

}  // namespace
}  // namespace zkp::cluster::consensus::raft
