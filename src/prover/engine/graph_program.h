#pragma once

#include <memory>

#include "prover/engine/witness_program.h"

namespace zkp::prover::engine::inline ZKP_CURVE {

// Reads a witness graph, which is a program that is unrolled from the start. It checks no
// assertions, so wrong inputs give a witness whose proof fails. Fails like GraphFile::read().
base::Result<std::unique_ptr<const WitnessProgram>> read_graph_program(
    const Curve& curve, base::ByteView file, const WitnessProgram::Options& options);

}  // namespace zkp::prover::engine::inline ZKP_CURVE
