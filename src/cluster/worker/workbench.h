#pragma once

#include "cluster/worker/circuit_cache.h"
#include "cluster/worker/options.h"
#include "cluster/worker/progress_watch.h"

namespace zkp::cluster::worker {

// What the proofs and the setups of one worker share. All of it is thread-safe.
struct Workbench {
  const WorkerOptions& options;
  const WorkerPorts& ports;
  CircuitCache& circuits;
  rpc::CoordinatorLink& link;
  ProgressWatch& watch;

  [[nodiscard]] prover::Job new_job(const std::stop_token& stop) const {
    prover::Job job = ports.prover.new_job();
    job.stop = stop;
    job.threads = options.threads;
    return job;
  }
};

}  // namespace zkp::cluster::worker
