#pragma once

#include <span>
#include <string>

#include "base/os/new_file.h"
#include "prover/formats/r1cs_layout.h"

// An .r1cs as text, written piece by piece. Errors: invalid_argument for a damaged file, and those of
// `out`.
namespace zkp::prover::formats {

// The bytes of `snarkjs r1cs export json`.
base::Status write_r1cs_json(const R1csLayout& layout, const base::Append& out);

// A line `[ A ] * [ B ] - [ C ] = 0` for each constraint, as from `snarkjs r1cs print`.
// REQUIRES: `names` is from read_wire_names() for this many wires.
base::Status write_constraints(const R1csLayout& layout, std::span<const std::string> names,
                               const base::Append& out);

}  // namespace zkp::prover::formats
