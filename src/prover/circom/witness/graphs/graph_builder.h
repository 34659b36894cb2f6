#pragma once

#include "prover/circom/witness/inputs/wasm_reader.h"
#include "prover/circom/witness/unrolled/steps.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// A graph takes the values of its inputs from numbered slots. Slot 0 holds the constant 1.
struct GraphInputs {
  // Each input has its first slot in `signal`. The builder sets `position` and `number`.
  std::vector<DeclaredInput> declared;
  std::vector<std::string> names;  // These are the names of signals and buses, without fields.
};

// What the reader of each format returns.
struct CompiledGraph {
  DeclaredInputs inputs;
  std::vector<std::string> names;  // Not all formats have the names of the inputs.
  std::uint32_t first_slot = 0;    // The steps take this many unused values before the inputs.
  Steps steps;
};

// Fails unless a graph with this prime is for Fr. A graph without a prime is for BN254.
base::Status check_prime_of_graph(base::ByteView little_endian);

// Collects the nodes that the reader of a format finds, checks them, and compiles them into steps.
// Both formats number their nodes from 0, and a node can use only earlier ones.
class GraphBuilder {
 public:
  // The most values that the inputs of a graph can have together.
  static constexpr std::uint32_t kMaxSlots = 1 << 22;
  // A graph has at most as many wires as it can have nodes. Readers need keep only one more.
  static constexpr std::size_t kMaxWires = UnrollLimits::kUsualNodes;

  // Fails with too_large if so many nodes exceed the limits, and with invalid_argument if
  // `size_bytes` cannot hold them.
  static base::Result<GraphBuilder> start(std::uint64_t node_count, std::size_t size_bytes,
                                          const Limits& limits);

  // Returns the graph, in which a reader makes the expression of the file's next node.
  Graph& graph() { return unrolled_.graph; }
  // These return expressions too. If an argument is wrong, the next call of add() fails.
  NodeId earlier(std::uint32_t index);
  NodeId slot(std::uint32_t index);
  NodeId constant(base::ByteView little_endian);
  NodeId operation(FieldOperator op, NodeId a, NodeId b);
  // Returns the square root that Tonelli and Shanks find, or 0 if there is none.
  NodeId square_root(NodeId value);
  NodeId refuse(std::string what);

  // Makes `expression` the file's next node.
  base::Status add(NodeId expression);

  // `wires` has the file's node for each wire.
  base::Result<CompiledGraph> finish(std::span<const std::uint32_t> wires, GraphInputs inputs) &&;

 private:
  explicit GraphBuilder(std::size_t max_nodes) : max_nodes_(max_nodes) {}
  void find_wires_of(std::span<DeclaredInput> inputs) const;

  std::size_t max_nodes_;
  Unrolled unrolled_;
  std::vector<NodeId> nodes_;
  std::size_t slow_steps_ = 0;  // These cost far more than other nodes, so they have a limit.
  std::uint32_t min_slot_ = UINT32_MAX, max_slot_ = 0;
  std::string fault_;
};

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
