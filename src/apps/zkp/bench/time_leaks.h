#pragma once

#include <string>
#include <vector>

#include "cli/output/answer.h"
#include "prover/job.h"

// The measurement of `zkp bench timing`, which looks for inputs whose proofs take different times.
namespace zkp::apps {

struct LeakFiles {
  std::string zkey, wasm, cache;
  std::vector<std::string> inputs;
  bool reduce_inputs = false;
};

// Loads the circuit, and proves each of the inputs `runs` times, in random order. Returns the members
// of the report.
base::Result<cli::Json> measure_time_leaks(const LeakFiles& files, int runs,
                                           const prover::Job& job);

}  // namespace zkp::apps
