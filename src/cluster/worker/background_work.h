#pragma once

#include <functional>

#include "cluster/proofs/prover.h"
#include "cluster/worker/artifact_files.h"
#include "cluster/worker/fair_jobs.h"
#include "cluster/worker/memory_budget.h"

namespace zkp::cluster::worker {

// What the preparation of keys and the unrolling of programs need.
// REQUIRES: the referenced objects outlive that work.
struct BackgroundDependencies {
  const proofs::Prover& prover;
  ArtifactFiles& files;
  MemoryBudget& memory;
  // Evicts idle files. Call it without any lock, after reserving memory or enlarging a loaded file.
  std::function<void()> trim_memory;
  OnBackgroundWork on_work;
};

}  // namespace zkp::cluster::worker
