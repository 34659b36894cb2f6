#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/random.h"
#include "base/result.h"
#include "cluster/coordinator/cluster_state.h"
#include "cluster/coordinator/event_loop.h"
#include "cluster/coordinator/leadership_watch.h"
#include "cluster/rpc/administration.h"
#include "cluster/rpc/coordinator_server.h"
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
