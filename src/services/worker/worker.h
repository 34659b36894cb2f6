#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/random.h"
#include "base/result.h"
#include "network/rpc/coordinator_link.h"
#include "network/task/ids.h"
#include "prover/prover.h"
#include "services/input_seal/input_seal.h"
#include "services/receipts/receipt.h"
#include "services/status/metrics.h"

// A worker connects to the leader, and makes the proofs and keys that the leader asks for. This
// module has its threads and its I/O. The decisions are made in network/worker/state_machine.h.
namespace zkp::services::worker {

struct WorkerOptions {
  network::task::WorkerId id;
  std::string version;
  unsigned slots = 1;              // attempts at a time
  unsigned threads = 1;            // for each proof. The slots share the machine's cores
  unsigned cores = 1;              // of the machine
  std::filesystem::path data_dir;  // for circuit files, and results until they are acknowledged
  std::uint64_t memory_bytes = 0;  // the leader gives larger proofs to other workers
  // Limits of the caches: keys in memory, and circuit files on disk.
  std::uint64_t key_memory_bytes = 0, key_disk_bytes = 0;
  unsigned prepare_after_proofs = 0;  // with one key; 0: no key is prepared
  network::rpc::CoordinatorLink::Options coordinators;
  // Called when the leader asks this worker to finish its attempts and to leave, from any thread
  // and possibly more than once. Must not block. May be empty.
  std::function<void()> on_drain;
};

// REQUIRES: all of them outlive the worker.
struct WorkerPorts {
  const prover::Prover& prover;
  const InputKeys& inputs;  // decrypt the inputs of tasks
  base::Random& random;
  ReceiptSigner* receipts = nullptr;  // null: the worker signs no receipts
};

// What a worker does at the moment.
struct WorkerState {
  network::task::WorkerId id;
  std::string version, kernels;
  bool welcomed = false;   // by the leader that this worker is connected to
  std::uint64_t term = 0;  // of the last leader that welcomed this worker
  bool draining = false;
  std::size_t slots = 0, slots_used = 0;
  std::size_t unacknowledged = 0;  // results
  std::size_t keys_in_memory = 0;
  std::size_t prepared_keys = 0, keys_being_prepared = 0;  // of those
  std::size_t discarded_caches = 0;                        // since it started
  std::size_t key_loads = 0, program_loads = 0;            // since it started
  std::size_t succeeded = 0, failed = 0, cancelled = 0;    // attempts, since it started
  status::Metrics::Families measured;                      // how long the stages of proofs took
};

class Worker {
 public:
  static base::Result<std::unique_ptr<Worker>> start(WorkerOptions options,
                                                     const WorkerPorts& ports);
  // Stops all attempts. Results that are not acknowledged stay in the data folder, and the next
  // process sends them.
  virtual ~Worker() = default;

  // Tells the leader to send no more work, and waits until all results are acknowledged. Returns
  // false if that takes longer than `grace`.
  virtual bool drain(std::chrono::milliseconds grace) = 0;

  // Any thread.
  [[nodiscard]] virtual WorkerState state() const = 0;
};

}  // namespace zkp::services::worker
