#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "base/random.h"
#include "cluster/consensus/raft/node.h"

namespace zkp::cluster::consensus::raft {

class SimulatedIo;

// Runs a Raft cluster for tests in one thread, with virtual time and a simulated network and disk.
// Nodes are known by their numbers, from 1. The seed decides the order of simultaneous events,
// latencies, lost messages and C-Raft's timeouts, so the same seed and calls give the same trace().
//
// After each event, the simulation checks that no term has two leaders, and that a new leader has
// all records that were acknowledged before.
class Simulation {
 public:
  using Request = std::function<void(RaftNode&, Done)>;
  using Duration = std::chrono::milliseconds;

  explicit Simulation(int size, std::uint64_t seed = 1);
  ~Simulation();

  // Changes to the options take effect at the next start().
  RaftOptions& options(int node) { return machines_.at(node).options; }
  [[nodiscard]] State state(int node) const;
  [[nodiscard]] std::shared_ptr<const Agreement> agreement(int node) const;
  [[nodiscard]] bool runs(int node) const { return machines_.at(node).process != nullptr; }
  static std::string id_of(int node) { return "coordinator-" + std::to_string(node); }
  [[nodiscard]] Member member(int node, bool voter = true) const;

  // Creates a machine that is not a bootstrap member, with an empty disk.
  int add_node();
  void start(int node);
  void start_all();
  // Kills the process. Its disk keeps what was synced, and a random part of the later writes.
  void kill(int node);
  void kill_all();
  void wipe_disk(int node);
  // A broken disk refuses to write the term and the vote.
  void break_disk(int node, bool broken = true) { machines_.at(node).disk.broken = broken; }
  // These drop all messages between two nodes, or between one and all others, until undone.
  void disconnect(int node, int other, bool disconnected = true);
  void isolate(int node, bool isolated = true);
  void lose_messages(unsigned percent) { loss_percent_ = percent; }

  void run_for(Duration duration);
  // Returns false if the condition does not hold within 60 s of virtual time.
  bool run_until(const std::function<bool()>& holds);
  // Sends the request to this node, and runs until it has ended.
  base::Status ask(int node, const Request& request);
  // Repeats the request on the current leader until it succeeds.
  void on_leader(const Request& request);
  // Sets a worker's record, or removes it.
  void put(const std::string& worker, const std::optional<WorkerRecord>& record);
  // Proposes the command to each node that believes that it leads, without waiting.
  void propose_to_leaders(const Command& command);

  // Runs until all running nodes know the same leader, and returns its number.
  int leader();
  int a_follower();
  bool all_agree(const std::function<bool(const Agreement&)>& holds);

  // The last acknowledged command for each worker.
  using Records = std::map<std::string, std::optional<WorkerRecord>>;
  [[nodiscard]] const Records& acknowledged() const { return acknowledged_; }
  [[nodiscard]] const std::vector<std::string>& trace() const { return trace_; }
  std::uint64_t random(std::uint64_t end) { return random_.next_u64() % end; }

 private:
  friend SimulatedIo;

  struct LogEntry {
    raft_term term;
    decltype(raft_entry::type) type;  // The type has no name in C-Raft 0.22.0.
    base::Bytes data;
  };
  struct Snapshot {
    raft_index index, configuration_index;
    raft_term term;
    base::Bytes configuration, data;
  };
  // The state that survives a kill.
  struct Disk {
    bool broken = false;
    raft_term term = 0;
    raft_id vote = 0;
    raft_index first_index = 1;  // The index of log[0].
    std::vector<LogEntry> log;
    std::optional<Snapshot> snapshot;
  };
  struct Process;
  struct Machine {
    RaftOptions options;
    Disk disk;
    std::unique_ptr<Process> process;
  };

  Machine& make_machine(int number);
  // Schedules an event of the node's process. It does not happen if the process has ended by then.
  void at(Duration delay, int node, std::function<void(Process&)> event);
  // Schedules an event that a message causes. The network may lose messages, but keeps their order.
  void deliver(int from, int to, std::function<void(Process&)> event);
  void step();
  void on_change(int node, const State& state);
  void propose(RaftNode& node, const Command& command, Done done);
  [[nodiscard]] std::optional<int> find_leader() const;

  base::SeededRandom random_;
  std::uint64_t now_ms_ = 0, events_made_ = 0, processes_made_ = 0;
  // The events are ordered by time, and then randomly.
  std::map<std::tuple<std::uint64_t, std::uint64_t, std::uint64_t>, std::function<void()>> events_;
  // The time in ms of the last delivery, by sender and receiver.
  std::map<std::pair<int, int>, std::uint64_t> last_delivery_;
  std::set<std::pair<int, int>> disconnected_;  // Each pair is a sender and a receiver.
  unsigned loss_percent_ = 0;
  std::map<int, Machine> machines_;
  std::map<std::uint64_t, int> leaders_;  // The key is the term.
  Records acknowledged_;
  std::vector<std::string> trace_;
};

}  // namespace zkp::cluster::consensus::raft
