#pragma once

#include <chrono>
#include <memory>
#include <string>

#include "cluster/status/metrics.h"
#include "cluster/worker/options.h"

// A worker connects to the leader, and makes the proofs and keys that the leader asks for. This
// module has its threads and its I/O. The decisions are made in cluster/worker/machine/state_machine.h.
namespace zkp::cluster::worker {

// A snapshot of a worker's activity, for its status pages.
struct WorkerState {
  task::WorkerId id;
  std::string version, kernels;
  bool welcomed = false;   // A leader has accepted the current connection.
  std::uint64_t term = 0;  // The term of the last leader that welcomed the worker.
  bool draining = false;
  bool is_stalled = false;  // An attempt, a setup or the disk has made no progress for 30 s.
  std::size_t slots = 0, slots_used = 0;
  std::size_t unacknowledged = 0;
  std::size_t keys_in_memory = 0;
  std::size_t prepared_keys = 0, keys_being_prepared = 0;  // Both count keys in memory.
  // The members below count from the start of the process.
  std::size_t discarded_caches = 0;
  std::size_t key_loads = 0, program_loads = 0;
  std::size_t succeeded = 0, failed = 0, cancelled = 0;  // The numbers of attempts.
  status::Metrics::Families measured;                    // The durations of the stages of proofs.
};

class Worker {
 public:
  static base::Result<std::unique_ptr<Worker>> start(WorkerOptions options,
                                                     const WorkerPorts& deps);
  // Stops all attempts. Results that are not acknowledged stay in the data folder, and the next
  // process sends them. If a thread does not end within 20 s, as with a disk that hangs, this ends
  // the whole process, because the thread uses objects that are about to be destroyed.
  virtual ~Worker() = default;

  // Tells the leader to send no more work, and waits until all results are acknowledged. Returns
  // false if that takes longer than `grace`.
  virtual bool drain(std::chrono::milliseconds grace) = 0;

  // This function is thread-safe.
  [[nodiscard]] virtual WorkerState state() const = 0;
};

}  // namespace zkp::cluster::worker
