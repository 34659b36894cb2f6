#pragma once

#include <filesystem>
#include <functional>
#include <string>

#include "base/random.h"
#include "cluster/input_seal/input_seal.h"
#include "cluster/proofs/prover.h"
#include "cluster/receipts/receipt.h"
#include "cluster/rpc/coordinator_link.h"
#include "cluster/task/ids.h"

// What a worker gets from its program.
namespace zkp::cluster::worker {

struct WorkerOptions {
  task::WorkerId id;
  std::string version;
  unsigned slots = 1;              // The number of attempts that run at a time.
  unsigned threads = 1;            // Each proof uses this many threads.
  unsigned cores = 1;              // The machine has this many cores for all slots.
  std::filesystem::path data_dir;  // The folder holds circuit files and unacknowledged results.
  std::uint64_t memory_bytes = 0;  // The worker gets no proof that needs more memory.
  // The limits of the caches for keys in memory and for circuit files on disk.
  std::uint64_t key_memory_bytes = 0, key_disk_bytes = 0;
  unsigned prepare_after_proofs = 0;  // A key is prepared after this many proofs, or never if 0.
  // The timing of built-in circuits. A registered circuit has its own.
  statement::Timing timing = statement::Timing::uniform;
  rpc::CoordinatorLink::Options coordinators;
  // This optional callback runs when the leader asks the worker to finish its attempts and exit. It
  // can run on any thread and more than once, and must not block.
  std::function<void()> on_drain;
};

// REQUIRES: all of these objects outlive the worker.
struct WorkerPorts {
  const proofs::Prover& prover;
  const InputKeys& inputs;
  base::Random& random;
  ReceiptSigner* receipts = nullptr;  // If it is null, the worker signs no receipts.
};

}  // namespace zkp::cluster::worker
