#pragma once

#include <chrono>
#include <thread>

#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"

namespace zkp::cluster::gateway {

// A background thread that deletes ended uploads, and parts that belong to no upload. Each step is
// idempotent, so all gateways run it, and any of them finishes what a crash has interrupted.
class Sweeper {
 public:
  // REQUIRES: the references outlive this object.
  Sweeper(store::Store& store, store::ArtifactStore& artifacts, const base::Clock& clock,
          std::chrono::milliseconds period);

 private:
  void run(const std::stop_token& stop, std::chrono::milliseconds period);
  base::Status remove_ended();
  base::Status remove_orphans();

  store::Store& store_;
  store::ArtifactStore& artifacts_;
  const base::Clock& clock_;
  std::jthread thread_;  // The thread uses the other members, so it comes last.
};

}  // namespace zkp::cluster::gateway
