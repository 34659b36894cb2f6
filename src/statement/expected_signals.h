#pragma once

#include <string>

#include "statement/statement.h"

namespace zkp::statement {

// Holds what is known about the public signals of a task's proof when the task is submitted. The
// leader compares the proof with these values, because it cannot read the task's inputs.
struct ExpectedSignals {
  // A JSON array like JsonProof::public_signals_json, with null for each signal that only the witness
  // reveals. It is "null" if the inputs do not satisfy the circuit, so that no proof can exist.
  std::string json;
  friend bool operator==(const ExpectedSignals&, const ExpectedSignals&) = default;
};

// Returns whether the signals of a verified proof are the expected ones. "null" matches no signals.
bool are_expected(const std::string& public_signals_json, const ExpectedSignals& expected);

}  // namespace zkp::statement
