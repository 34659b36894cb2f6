#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace zkp::statement {

// The dimensions are {2, 3} for `signal input a[2][3]`, and empty for a single value.
using Dimensions = std::vector<std::uint32_t>;

// Describes an input signal of a registered circuit. The circuit's witness program contains only
// the hash of the signal's name. The name is public, and comes from the registration (an example or
// a .sym file) or from the first task. Other names can have the same hash, and anybody can submit a
// task, so a later registration replaces a name that came from a task.
struct InputSignal {
  std::uint64_t name_hash = 0;           // The hash function is 64-bit FNV-1a.
  std::uint32_t value_count = 0;         // The number of values in all dimensions.
  std::string name;                      // The name is empty while it is unknown.
  std::optional<Dimensions> dimensions;  // They are known only from a registration.
  // The index of the signal's first value among all signals, or 0 if it is unknown. circom counts
  // from 1: first the outputs, then the public inputs, and then the private inputs.
  std::uint32_t number = 0;

  friend bool operator==(const InputSignal&, const InputSignal&) = default;
};

// Lists all input signals of a circuit in circom's order, with the public ones first. The list is
// empty if the circuit has no inputs, or if they are unknown.
using InputSignals = std::vector<InputSignal>;

[[nodiscard]] bool has_unknown_names(const InputSignals& signals);
// Returns whether the names come from a registration, which makes them final.
[[nodiscard]] bool has_final_names(const InputSignals& signals);

// These convert to and from the JSON that stores keep. Other text gives invalid_argument.
std::string write_input_signals(const InputSignals& signals);
base::Result<InputSignals> parse_input_signals(std::string_view json);

}  // namespace zkp::statement
