#pragma once

#include <functional>
#include <stop_token>

#include "cluster/status/durations.h"
#include "cluster/worker/first_keys.h"
#include "cluster/worker/messages.h"
#include "cluster/worker/workbench.h"

namespace zkp::cluster::worker {

// An attempt, from its assignment until it has ended.
struct RunningAttempt {
  RunningAttempt(const AttemptRef& attempt, v1::Instruction instruction)
      : ref(attempt), assignment(std::move(instruction)) {}

  const AttemptRef ref;
  const v1::Instruction assignment;
  std::stop_source stop;
  KeyPreparer::Sources sources;  // Only the attempt's slot uses this.
};

// Makes the proof of an attempt on the calling thread: gets the circuit's files, decrypts the inputs,
// proves, and signs a receipt. The durations of the stages go to `stages`.
AttemptResult run_attempt(const Workbench& bench, RunningAttempt& attempt, FirstKeys& first_keys,
                          status::Durations& stages,
                          const std::function<void(double fraction)>& report);

}  // namespace zkp::cluster::worker
