#include "prover/circom/witness/graphs/graph_builder.h"

#include <algorithm>
#include <bit>

#include "prover/math/field/prime_name.h"
#include "prover/math/ntt/roots.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

using math::Fr;

base::Status check_prime_of_graph(base::ByteView little_endian) {
  constexpr std::string_view kUsualCurve = "BN254", kThisCurve = math::curve_constants::kTitle;
  const base::ByteView own(reinterpret_cast<const std::uint8_t*>(&Fr::kModulus), sizeof(Uint256));
  if (little_endian.empty() ? kThisCurve == kUsualCurve : std::ranges::equal(little_endian, own))
    return {};
  return invalid_module(little_endian.empty()
                            ? math::mixed_curves_message(kUsualCurve, kThisCurve)
                            : math::wrong_curve_message(kThisCurve, little_endian))
      .with(base::Reason::unsupported_curve);
}

base::Result<GraphBuilder> GraphBuilder::start(std::uint64_t node_count, std::size_t size_bytes,
                                               const Limits& limits) {
  if (node_count > size_bytes / 2) {
    return invalid_module(
        fmt::format("the graph claims {} nodes, but has only {} bytes", node_count, size_bytes));
  }
  const std::size_t max_nodes =
      std::min(UnrollLimits::for_memory(limits.memory_bytes).nodes, kMaxWires);
  if (node_count > max_nodes)
    return module_over_limit("the number of the graph's nodes", node_count, max_nodes);
  GraphBuilder builder(max_nodes);
  builder.nodes_.reserve(static_cast<std::size_t>(node_count));
  builder.graph().reserve(static_cast<std::size_t>(node_count + node_count / 8));
  return builder;
}

NodeId GraphBuilder::refuse(std::string what) {
  if (fault_.empty()) fault_ = std::move(what);
  return graph().constant(0);
}

NodeId GraphBuilder::earlier(std::uint32_t index) {
  if (index < nodes_.size()) return nodes_[index];
  return refuse(fmt::format("uses node {}, which does not come before it", index));
}

NodeId GraphBuilder::slot(std::uint32_t index) {
  if (index == 0) return graph().constant(1);
  min_slot_ = std::min(min_slot_, index);
  max_slot_ = std::max(max_slot_, index);
  return graph().input(index);
}

NodeId GraphBuilder::constant(base::ByteView little_endian) {
  std::array<std::uint8_t, sizeof(Uint256)> bytes{};
  if (little_endian.size() > bytes.size()) return refuse("has a constant of more than 32 bytes");
  std::ranges::copy(little_endian, bytes.begin());
  const auto value = std::bit_cast<Uint256>(bytes);
  if (math::less_than(value, Fr::kModulus)) return graph().constant(value);
  return refuse("has a constant that is not below the prime");
}

NodeId GraphBuilder::operation(FieldOperator op, NodeId a, NodeId b) {
  using enum FieldOperator;
  const std::optional<Uint256> right = graph().constant_of(b);
  const bool is_short = right && math::less_than(*right, Uint256{256});
  const bool inverts_constant = (op == divide && right) || (op == invert && graph().constant_of(a));
  if (inverts_constant || (op == power && !is_short)) ++slow_steps_;
  return graph().operation(op, a, b);
}

// This is the algorithm of Tonelli and Shanks without branches (RFC 9380, appendix I.4).
NodeId GraphBuilder::square_root(NodeId value) {
  constexpr unsigned kTwoAdicity = math::curve_constants::FrParams::kTwoAdicity;
  slow_steps_ += 200;
  Graph& nodes = graph();
  const auto product = [&](NodeId a, NodeId b) {
    return nodes.operation(FieldOperator::multiply, a, b);
  };
  const NodeId zero = nodes.constant(0), one = nodes.constant(1);
  const NodeId power = nodes.operation(FieldOperator::power, value,
                                       nodes.constant(shift_right(Fr::kModulus, kTwoAdicity + 1)));
  // The loop keeps root^2 = value * excess, and halves the order of the excess in each round.
  NodeId root = product(power, value), excess = product(power, root);
  NodeId unity = nodes.constant(math::root_of_order(kTwoAdicity).to_standard());
  for (unsigned round = kTwoAdicity; round >= 2; --round) {
    NodeId test = excess;
    for (unsigned i = 2; i < round; ++i) test = product(test, test);
    const NodeId is_done = nodes.operation(FieldOperator::equal, test, one);
    root = nodes.select(is_done, root, product(root, unity));
    unity = product(unity, unity);
    excess = nodes.select(is_done, excess, product(excess, unity));
  }
  return nodes.select(nodes.operation(FieldOperator::equal, product(root, root), value), root,
                      zero);
}

base::Status GraphBuilder::add(NodeId expression) {
  if (!fault_.empty())
    return invalid_module(fmt::format("node {} of the graph {}", nodes_.size(), fault_));
  if (const std::size_t count = graph().nodes().size(); count > max_nodes_)
    return module_over_limit("the number of the graph's nodes", count, max_nodes_);
  if (constexpr std::size_t kMaxSlowSteps = 1'000'000; slow_steps_ > kMaxSlowSteps)
    return module_over_limit("the work for the graph's roots, powers and divisions", slow_steps_,
                             kMaxSlowSteps);
  nodes_.push_back(expression);
  return {};
}

// Gives a number to each input whose values are consecutive wires. An output can repeat an input,
// and comes before it, so the last such place counts.
void GraphBuilder::find_wires_of(std::span<DeclaredInput> inputs) const {
  const auto slot_at = [&](std::size_t wire) {
    if (wire >= unrolled_.wires.size()) return 0U;
    const Node& node = unrolled_.graph.nodes()[unrolled_.wires[wire]];
    return node.kind == Node::Kind::input ? node.a : 0U;
  };
  // For each slot: its last wire, and how many of the following slots have the following wires.
  std::vector<std::pair<std::uint32_t, std::uint32_t>> runs(max_slot_ + 1);
  std::uint32_t length = 0;
  for (auto wire = static_cast<std::uint32_t>(unrolled_.wires.size()); wire-- > 0;) {
    const std::uint32_t slot = slot_at(wire);
    length = slot_at(wire + 1) == slot + 1 ? length + 1 : 1;
    if (slot != 0 && length > runs[slot].second) runs[slot] = {wire, length};
  }
  for (DeclaredInput& input : inputs) {
    const bool has_wires = input.signal <= max_slot_ && runs[input.signal].second >= input.size;
    input.number = has_wires ? runs[input.signal].first : 0;
  }
}

base::Result<CompiledGraph> GraphBuilder::finish(std::span<const std::uint32_t> wires,
                                                 GraphInputs inputs) && {
  if (wires.size() > max_nodes_)
    return module_over_limit("the number of the graph's wires", wires.size(), max_nodes_);
  for (const std::uint32_t index : wires) {
    if (index >= nodes_.size())
      return invalid_module(fmt::format("a wire has node {}, which the graph lacks", index));
    unrolled_.wires.push_back(nodes_[index]);
  }
  nodes_ = {};
  if (wires.empty() || graph().constant_of(unrolled_.wires[0]) != Uint256{1})
    return invalid_module("wire 0 of the graph is not the constant 1");

  std::erase_if(inputs.declared, [](const DeclaredInput& input) { return input.size == 0; });
  std::uint64_t first = inputs.declared.empty() ? 1 : UINT32_MAX, end = 1;
  for (const DeclaredInput& input : inputs.declared) {
    first = std::min<std::uint64_t>(first, input.signal);
    end = std::max(end, std::uint64_t{input.signal} + input.size);
  }
  if (end > kMaxSlots) return module_over_limit("the number of the graph's inputs", end, kMaxSlots);
  if (first == 0 || min_slot_ < first || max_slot_ >= end)
    return invalid_module("the graph uses an input that it does not declare");
  CompiledGraph file;
  file.first_slot = static_cast<std::uint32_t>(first);
  for (DeclaredInput& input : inputs.declared) input.position = input.signal - file.first_slot;
  find_wires_of(inputs.declared);
  file.inputs = {std::move(inputs.declared), static_cast<std::uint32_t>(end - first)};
  if (!file.inputs.are_known())
    return invalid_module("the inputs of the graph overlap, or have a gap between them");
  file.names = std::move(inputs.names);
  const Signal all_slots{.size = end};
  ZKP_TRY(file.steps, about(base::Subject::wasm, to_steps(unrolled_, {&all_slots, 1})));
  return file;
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
