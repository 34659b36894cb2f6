#pragma once

#include <condition_variable>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/os/test_files.h"
#include "base/test_timeout.h"
#include "cluster/consensus/raft/raft.h"
#include "io/certificates/test_certificates.h"

// Test support for Raft clusters that use real threads, disks and connections.
namespace zkp::cluster::consensus::raft {

inline const WorkerRecord kDraining{
    .draining = true, .quarantined = false, .reason = "asked to", .faults = 2};

// Returns an unused host:port on a loopback address that only this process uses.
std::string free_address();

class Answer {
 public:
  Done done() {
    return [promise = promise_](const base::Status& status) { promise->set_value(status); };
  }
  base::Status get();

 private:
  std::shared_ptr<std::promise<base::Status>> promise_ =
      std::make_shared<std::promise<base::Status>>();
};

enum class Encryption { none, tls };
inline std::string name_of(Encryption encryption) {
  return encryption == Encryption::tls ? "Tls" : "Plain";
}

// Runs coordinators in one process. Nodes are numbered from 1. Prefer a Simulation
// (test_simulation.h) for tests that need no real threads, disks or connections.
class TestCluster {
 public:
  explicit TestCluster(int size, Encryption encryption = Encryption::none);
  ~TestCluster();

  // Changes to the options take effect at the next start().
  RaftOptions& options(int node) { return nodes_.at(node).options; }
  Raft& raft(int node) { return *nodes_.at(node).raft; }
  static std::string id_of(int node) { return "coordinator-" + std::to_string(node); }
  Member member(int node, bool voter = true);

  // Creates a node that is not a bootstrap member.
  int add_node();
  base::Status start(int node);
  void start_all();
  void stop(int node);
  void stop_all();

  // Waits until all running nodes know the same leader, and returns its number.
  int leader();
  int a_follower();
  // Repeats the proposal until it is committed.
  void put(const std::string& worker, const WorkerRecord& record);
  // Repeats the request on the current leader until it succeeds.
  void on_leader(const std::function<void(Raft&, Done)>& request);
  bool eventually_agree(const std::function<bool(const Agreement&)>& holds);
  bool eventually_all_have(const std::string& worker) {
    return eventually_agree([&](const Agreement& state) { return state.workers.contains(worker); });
  }
  // Returns all states that the nodes have announced.
  std::vector<std::pair<int, State>> history();
  std::string describe_history();
  // REQUIRES: the cluster was made with Encryption::tls.
  io::certificates::Cluster& certificates() { return *certificates_; }

 private:
  struct Node {
    RaftOptions options;
    std::unique_ptr<Raft> raft;
  };
  std::optional<int> find_leader();
  Node& make_node(int number);

  base::TemporaryFolder folder_;
  std::optional<io::certificates::Cluster> certificates_;
  std::map<int, Node> nodes_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<std::pair<int, State>> history_;
};

}  // namespace zkp::cluster::consensus::raft
