#include "prover/circom/witness/unrolled/graph_ranges.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

bool is_operation(const Node& node, FieldOperator op) {
  return node.kind == Node::Kind::operation && node.op == op;
}

// Returns x if the node is x (x - 1) or x (1 - x). Operands of products are in the order of their ids.
std::optional<NodeId> tested_bit(const Graph& graph, const Node& node) {
  if (!is_operation(node, FieldOperator::multiply)) return std::nullopt;
  const Node& factor = graph.nodes()[node.b];
  if (!is_operation(factor, FieldOperator::subtract) ||
      (factor.a != node.a && factor.b != node.a)) {
    return std::nullopt;
  }
  if (graph.constant_of(factor.a == node.a ? factor.b : factor.a) != Uint256{1})
    return std::nullopt;
  return node.a;
}

}  // namespace

// The graph knows the ranges that follow from the operations. Those of inputs follow from assertions.
WireRanges ranges_of_wires(const Unrolled& unrolled) {
  const Graph& graph = unrolled.graph;
  std::vector<ValueRange> of_nodes(graph.nodes().size());
  for (NodeId id = 0; id < of_nodes.size(); ++id) {
    if (const auto range = graph.range_of(id))
      of_nodes[id] = ValueRange::between(range->min, range->max);
  }
  const auto learn_equality = [&](NodeId node, NodeId other) {
    if (!of_nodes[node].is_known()) of_nodes[node] = of_nodes[other];
    if (of_nodes[other] != ValueRange{0, 0}) return;
    if (const auto bit = tested_bit(graph, graph.nodes()[node])) of_nodes[*bit] = {0, 1};
  };
  for (const NodeId check : unrolled.checks) {
    const Node& node = graph.nodes()[check];
    if (!is_operation(node, FieldOperator::equal)) continue;
    learn_equality(node.a, node.b);
    learn_equality(node.b, node.a);
  }
  WireRanges ranges;
  ranges.reserve(unrolled.wires.size());
  for (const NodeId wire : unrolled.wires) ranges.push_back(of_nodes[wire]);
  return ranges;
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
