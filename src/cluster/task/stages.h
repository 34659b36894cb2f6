#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "statement/timing.h"

namespace zkp::cluster::task {

// Where the time of a successful attempt went, as its worker measured it on a steady clock. The
// stages follow each other in this order, without gaps. One that the task does not need is zero.
struct Stages {
  using Duration = std::chrono::microseconds;

  Duration queue{0};    // The attempt waited at the worker for a slot.
  Duration key{0};      // The worker downloaded and loaded the key, or found it in its memory.
  Duration program{0};  // The same for the witness program.
  Duration witness{0};
  Duration proof{0};
  Duration verification{0};  // The worker blinded the proof, and verified it.
  bool is_key_prepared = false;
  bool has_references = false;  // The key was prepared with the circuit's references.
  std::optional<statement::Timing> timing = {};  // Old attempts have none stored.
  bool witness_time_varies = false;       // The witness program's time can depend on its inputs.
  std::string witness_time_warning = {};  // It says why, and names the template.

  friend bool operator==(const Stages&, const Stages&) = default;
};

}  // namespace zkp::cluster::task
