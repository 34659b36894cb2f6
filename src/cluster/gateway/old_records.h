#pragma once

#include <chrono>
#include <future>
#include <thread>

#include "cluster/gateway/tasks/submission.h"
#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"

namespace zkp::cluster::gateway {

// A background thread that applies today's rules to the records of earlier data formats: it judges
// the keys of circuits again, and hashes plain idempotency keys. Each step is idempotent, so all
// gateways run it. The thread ends when nothing is left.
class OldRecords {
 public:
  // REQUIRES: all of these objects outlive this one.
  struct Dependencies {
    store::Store& store;
    store::ArtifactStore& artifacts;
    const proofs::Checker& checker;
    const base::Clock& clock;
    Submissions& submissions;
  };
  // Waits a few seconds until the circuits are judged, and the first idempotency keys are hashed.
  // After an error, further rounds follow at the interval `period`.
  OldRecords(const Dependencies& deps, std::chrono::milliseconds period);

 private:
  void run(const std::stop_token& stop, std::chrono::milliseconds period);
  base::Status judge_all(const std::stop_token& stop);
  base::Status judge(const statement::CircuitId& id);
  base::Result<bool> hash_some_keys();

  const Dependencies deps_;
  std::promise<void> first_round_;
  std::jthread thread_;  // The thread uses the other members, so it comes last.
};

}  // namespace zkp::cluster::gateway
