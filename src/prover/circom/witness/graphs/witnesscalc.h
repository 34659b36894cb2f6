#pragma once

#include "prover/circom/witness/graphs/graph_builder.h"

// The graphs of iden3's circom-witnesscalc, as zerokit, RISC Zero and mopro ship them. A file has:
//   "wtns.graph.001" or "wtns.graph.002", and the number of nodes (u64);
//   each node, and then the metadata, as a Protocol Buffers message after its length;
//   the offset of the metadata (u64).
// The messages are defined in protos/messages.proto of that project.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

bool is_witnesscalc_graph(base::ByteView file);
base::Result<CompiledGraph> read_witnesscalc_graph(base::ByteView file, const Limits& limits);

// Reads the part of the metadata in which version 2 describes the inputs and their buses.
base::Result<GraphInputs> read_witnesscalc_signals(base::ByteView bytes);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
