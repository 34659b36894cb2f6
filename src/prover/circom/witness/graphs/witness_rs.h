#pragma once

#include "prover/circom/witness/graphs/graph_builder.h"

// The graphs of circom-witness-rs up to 0.3, as World ID, TACEO and Nethermind ship them. They are
// for BN254, and have no signature. A file has three lists in the encoding of the crate postcard,
// whose numbers are LEB128: the nodes, the node of each wire, and the hash table of the inputs.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

bool is_witness_rs_graph(base::ByteView file);
base::Result<CompiledGraph> read_witness_rs_graph(base::ByteView file, const Limits& limits);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
