#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "prover/circom/witness/machine/integers.h"
#include "prover/circom/witness/wasm/code.h"

// The graph of the expressions by which a witness program calculates wires from its inputs.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

using NodeId = std::uint32_t;

// One expression. Equal expressions are usually the same node. Operands come before the nodes that
// use them. The comments give the node's value in terms of its members.
struct Node {
  enum class Kind : std::uint8_t {
    constant,   // the constant with index a
    input,      // the input value with index a
    operation,  // a `op` b
    select,     // c != 0 ? a : b
    bits,       // the b lowest bits of a >> c
  };
  Kind kind;
  FieldOperator op = FieldOperator::add;
  std::uint32_t a = 0, b = 0, c = 0;

  friend bool operator==(const Node&, const Node&) = default;
};

// The bounds of a node's value. A node has them only if it is "small", which means that its
// absolute value is always below 2^62. Field elements above r / 2 count as negative.
struct Range {
  std::int64_t min = 0, max = 0;

  [[nodiscard]] bool is_bool() const { return min >= 0 && max <= 1; }
};

class Graph {
 public:
  Graph();
  void reserve(std::size_t node_count);

  // REQUIRES: `value` is less than r.
  NodeId constant(const Uint256& value);
  NodeId constant(std::uint32_t value) { return small_constant(value); }
  // REQUIRES: the absolute value is below 2^62.
  NodeId small_constant(std::int64_t value);
  NodeId input(std::uint32_t index);
  // Returns the node for a `op` b, simplified if possible. Unary operators ignore `b`. Integer
  // division and modulo give 0 if `b` is 0.
  NodeId operation(FieldOperator op, NodeId a, NodeId b);
  NodeId select(NodeId condition, NodeId a, NodeId b);
  // Returns a node that is 1 if `node` is not 0, and otherwise 0.
  NodeId truth(NodeId node);
  NodeId opposite(NodeId node) { return operation(FieldOperator::logical_not, node, node); }

  [[nodiscard]] std::span<const Node> nodes() const { return nodes_; }
  [[nodiscard]] bool is_constant(NodeId node) const {
    return nodes_[node].kind == Node::Kind::constant;
  }
  [[nodiscard]] std::optional<Uint256> constant_of(NodeId node) const {
    return is_constant(node) ? std::optional(constants_[nodes_[node].a]) : std::nullopt;
  }
  [[nodiscard]] std::optional<Range> range_of(NodeId node) const {
    const Range& range = ranges_[node];
    return range.min <= range.max ? std::optional(range) : std::nullopt;
  }

 private:
  struct Recent {
    std::uint32_t hash = 0;
    NodeId node = 0;
  };

  NodeId append(Node node, Range range);
  NodeId intern(Node node, Range range);
  NodeId arithmetic(FieldOperator op, NodeId a, NodeId b);
  std::optional<NodeId> simplify(FieldOperator op, NodeId a, NodeId b);
  std::optional<NodeId> simplify_comparison(FieldOperator op, NodeId a, NodeId b);
  std::optional<NodeId> simplify_bits(FieldOperator op, NodeId a, NodeId b);
  [[nodiscard]] bool is_constant(NodeId node, std::int64_t value) const;
  [[nodiscard]] Range range_after(FieldOperator op, NodeId a, NodeId b) const;
  NodeId bits(NodeId a, unsigned count, unsigned shift);

  std::vector<Node> nodes_;
  std::vector<Range> ranges_;  // The range of each node. A node that is not small has min > max.
  std::vector<Uint256> constants_;
  // For each hash, these have the latest node that had it, or 0. Equal expressions mostly follow each
  // other closely, so tables that fit into the processor's cache find them.
  std::vector<Recent> recent_nodes_;
  std::vector<NodeId> recent_constants_;
};

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
