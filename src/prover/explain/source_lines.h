#pragma once

#include <span>

#include "prover/explain/explanation.h"
#include "prover/explain/names.h"
#include "prover/explain/sources/source_file.h"

namespace zkp::prover::explain {

// Completes the locations of an explanation from the source files, of which the circuit's main file
// should be the first. A line is left out if the files have several candidates, or have changed so
// that it cannot be the right one.
//
// A witness program tells the lines of its assertions and calls. A .r1cs has no lines, so for
// Failure::constraint they are those that give each component its template, and the only statement
// that can have made the constraint.
void add_source_lines(Explanation& explanation, Symbols symbols, std::span<const SourceFile> files);

}  // namespace zkp::prover::explain
