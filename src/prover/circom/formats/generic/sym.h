#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

// Reads the names of signals from circom's .sym files.
namespace zkp::prover::circom {

// Reads the names of a circuit's wires from circom's .sym, which has a line
// LABEL,WIRE,COMPONENT,NAME for each signal. Several names of a wire are joined by '|'. Wire 0 is
// "one", and a wire without a name is empty. It fails with invalid_argument for another kind of
// line, for a name with control characters, and for a wire that is not below `wire_count`.
// REQUIRES: wire_count > 0.
base::Result<std::vector<std::string>> read_wire_names(std::string_view sym,
                                                       std::uint32_t wire_count);

// Returns the names of the first `count` signals without "main.", and reads no further. circom lists
// the outputs first, then the public inputs, and then the private inputs. It fails with
// invalid_argument if one is missing, or has a name that circom would not allow.
base::Result<std::vector<std::string>> read_first_names(std::string_view sym, std::size_t count);
// Does the same for the public signals, and also fails unless each has the wire of its place.
base::Result<std::vector<std::string>> read_public_names(std::string_view sym, std::size_t count);

struct Symbol {
  std::string_view name;
  std::optional<std::uint32_t> wire = {};  // A signal that circom has removed has no wire.
  // The number of the signal's template with its parameters (circom 2), or its instance (0.5).
  std::uint32_t component = 0;
};

// The limit for the length of a signal's name. Real names have up to a few hundred bytes.
inline constexpr std::size_t kMaxSymbolBytes = 16 << 10;

// Returns all signals, each at the index of its label. The first is the constant "one". The names
// point into `sym`. The wires are not checked. It fails with invalid_argument for another kind of
// line, for a name that has control characters or more than kMaxSymbolBytes, and if the labels are
// not the numbers from 1 to the number of lines.
base::Result<std::vector<Symbol>> read_symbols(std::string_view sym);

}  // namespace zkp::prover::circom
