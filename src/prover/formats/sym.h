#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace zkp::prover::formats {

// The names of a circuit's wires from circom's .sym, which has a line LABEL,WIRE,COMPONENT,NAME for
// each signal. Several names of a wire are joined by '|'. Wire 0 is "one", and a wire without a
// name is empty.
// invalid_argument for another kind of line, for a name with control characters, and for a wire that
// is not below `wire_count`. REQUIRES: wire_count > 0.
base::Result<std::vector<std::string>> read_wire_names(std::string_view sym,
                                                       std::uint32_t wire_count);

}  // namespace zkp::prover::formats
