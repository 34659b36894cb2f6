#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/time.h"
#include "cluster/task/attempt_ref.h"
#include "cluster/task/stages.h"
#include "statement/proof_systems.h"

// What a worker tells the leader: effects of the worker's state machine, and events of the scheduler.
namespace zkp::cluster::task {

struct WorkerJoined {
  WorkerId worker;
  std::string version, kernels;  // `kernels` names the worker's arithmetic backend.
  std::size_t slots = 0;
  std::uint64_t memory_bytes = 0;
  statement::ProofSystems proof_systems = {statement::kGroth16};
  std::vector<std::string> loaded_keys;       // The digests of the keys in the worker's memory.
  std::vector<AttemptRef> running, finished;  // `finished` have an unacknowledged result.
  std::vector<CircuitId> setups_running;
  bool draining = false;
  std::vector<AttemptRef> queued = {};  // These attempts of `running` still wait for a slot.
  std::string process_id = {};          // It changes when the worker restarts.
};
struct WorkerDraining {
  WorkerId worker;
};
struct Progress {
  AttemptRef ref;
  double fraction = 0;
};
struct Heartbeat {
  WorkerId worker;
  std::vector<Progress> progress;  // One entry for each attempt whose result has not been sent.
  std::vector<CircuitId> setups;   // The circuits whose keys the worker is making.
  // How long the attempts in slots and the first setup have made no progress, and how long the disk
  // takes to store a small file.
  std::map<AttemptRef, base::Duration> idle = {};
  base::Duration setup_idle{0}, disk_delay{0};
  std::size_t keys_in_memory = 0;
};
struct AttemptStarted {
  WorkerId worker;
  AttemptRef ref;
};
struct AttemptReturned {  // The leader has recalled the attempt, which had not started.
  WorkerId worker;
  AttemptRef ref;
};
struct AttemptSucceeded {
  WorkerId worker;
  AttemptRef ref;
  JsonProof proof;
  std::optional<Stages> stages = {};
};
struct AttemptFailed {
  WorkerId worker;
  AttemptRef ref;
  Failure failure;
};
struct SetupSucceeded {
  WorkerId worker;
  CircuitId circuit;
  std::string r1cs_digest, zkey_digest;
  std::string secrets = {};  // The secrets of the setup must not be logged or stored.
};
struct SetupFailed {
  WorkerId worker;
  CircuitId circuit;
  std::string message;
};

// The state of a worker that the coordinators replicate, so that it survives a change of leader. A
// worker without a record is neither draining nor quarantined.
struct WorkerRecord {
  bool draining = false;     // An operator drained the worker, and it has not left yet.
  bool quarantined = false;  // The worker sent a wrong proof or key.
  std::string reason;        // The reason for the quarantine.
  std::uint32_t faults = 0;  // The recent faults that count against the worker.
  friend bool operator==(const WorkerRecord&, const WorkerRecord&) = default;
};

}  // namespace zkp::cluster::task
