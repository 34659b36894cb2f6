#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/random.h"
#include "base/result.h"
#include "cluster/consensus/consensus.h"
#include "cluster/coordinator/event_loop.h"
#include "cluster/coordinator/leadership_watch.h"
#include "cluster/coordinator/scheduler/scheduler.h"
#include "cluster/proofs/checker.h"
#include "cluster/rpc/administration.h"
#include "cluster/rpc/coordinator_server.h"
#include "cluster/status/metrics.h"
#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"

// A coordinator is one member of a Raft cluster. While it is the leader, it passes events from the
// store, the workers and Raft to the scheduler, and carries out the effects that the scheduler
// returns. Otherwise it redirects workers to the leader.
namespace zkp::cluster::coordinator {

struct CoordinatorOptions {
  scheduler::Policy scheduler;  // Its seed is ignored: each term draws a new one.
  // If no leader is known, a worker that connects waits this long for an election.
  base::Duration wait_for_leader = std::chrono::seconds(2);
  LeadershipWatch::Options watch = {};
  // This optional callback runs at most once, on the event loop, if the consensus has failed
  // permanently. The process should then exit.
  std::function<void(const std::string& why)> on_failure;
  // This optional listener gets the store's notifications while the coordinator is the leader.
  store::Store::Listener leader_listener = {};
};

// REQUIRES: all of these objects outlive the coordinator.
struct CoordinatorPorts {
  store::Store& store;
  store::ArtifactStore& artifacts;
  consensus::Consensus& consensus;
  const proofs::Checker& checker;
  base::Random& random;
  const base::Clock* system_clock = nullptr;  // A simulation replaces this machine's clock.
};

// What this coordinator knows about the cluster. Only the leader knows the capacity, the counters
// and the health of workers. Followers only know the records that Raft replicates (`agreement`).
struct KnownCluster {
  consensus::State raft;
  // The reason why this coordinator cannot act as the leader, or an empty string if it can.
  std::string problem;
  bool problem_is_of_raft = false;  // The problem is about Raft, and not about the store.
  std::shared_ptr<const consensus::Agreement> agreement;
  struct Workers {
    std::size_t total = 0, active = 0, suspect = 0, draining = 0, quarantined = 0, dead = 0;
  } worker_counts;
  struct Capacity {
    std::size_t total = 0, used = 0, available = 0;  // The numbers of slots on live workers.
  } capacity;
  scheduler::Counters scheduler;
  proofs::Checker::Counts proofs;
  std::uint64_t store_retries = 0;  // The number of retries since the process started.
  // The latencies of the store and of task stages, and the outcomes of tasks, in this process.
  status::Metrics::Families measured;
  std::vector<scheduler::WorkerView> workers;  // Only the leader fills this list.
};

class Coordinator {
 public:
  // Starts the coordinator and its consensus. stop() and the destructor stop both.
  static base::Result<std::unique_ptr<Coordinator>> start(
      const CoordinatorOptions& options, CoordinatorPorts deps,
      std::unique_ptr<EventLoop> loop = start_threads());
  virtual ~Coordinator() = default;

  // These return the handlers for the gRPC server to which workers, gateways and operators connect.
  // Stop that server before destroying the coordinator.
  virtual rpc::SessionHandler& sessions() = 0;
  virtual rpc::AdministrationHandler& administration() = 0;
  // Returns the current state without waiting for the store. Thread-safe.
  [[nodiscard]] virtual KnownCluster cluster() const = 0;
  // Stops the event loop. Store calls that are still queued are dropped; the next leader finds
  // their tasks in the store. It is safe to call this twice.
  virtual void stop() = 0;
};

}  // namespace zkp::cluster::coordinator
