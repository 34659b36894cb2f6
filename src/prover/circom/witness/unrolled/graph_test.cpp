#include "prover/circom/witness/unrolled/graph.h"

#include <random>

#include <gtest/gtest.h>

#include "prover/circom/witness/machine/element.h"
#include "prover/circom/witness/machine/integers.h"
#include "prover/circom/witness/unrolled/paths.h"
#include "prover/circom/witness/unrolled/steps.h"
#include "prover/circom/witness/unrolled/unroll.h"

namespace zkp::prover::circom::witness {
namespace {

// These edge cases give the operators many equal, small and negative operands.
const std::array<Uint256, 14> kValues = {{
    {0, 0, 0, 0},
    {1, 0, 0, 0},
    {2, 0, 0, 0},
    {7, 0, 0, 0},
    {kFieldBits - 1, 0, 0, 0},
    {kFieldBits, 0, 0, 0},
    {0x7fffffff, 0, 0, 0},
    {0x80000000, 0, 0, 0},
    {0x3fffffffffffffff, 0, 0, 0},
    {0, 1, 0, 0},
    {5, 0, 9, 0},
    (-math::Fr::from_u64(2).inverse()).to_standard(),  // (r - 1) / 2
    (-math::Fr::from_u64(5)).to_standard(),
    (-math::Fr::one()).to_standard(),
}};

// Builds random expressions, both as nodes of a graph and as the values that they must have.
class Expressions {
 public:
  explicit Expressions(unsigned seed) : random_(seed) {
    for (std::uint32_t i = 0; i < 3; ++i) {
      inputs_.push_back(kValues[random_() % kValues.size()]);
      add(unrolled_.graph.input(i), Element::from_standard(inputs_.back()));
    }
    for (const Uint256& value : kValues)
      add(unrolled_.graph.constant(value), Element::from_standard(value));
  }

  void grow() {
    const std::size_t a = random_index();
    const std::size_t b = random_index();
    Graph& graph = unrolled_.graph;
    if (random_() % 8 == 0) {
      const std::size_t c = random_index();
      add(graph.select(graph.truth(nodes_[c]), nodes_[a], nodes_[b]),
          values_[values_[c].is_true() ? a : b]);
      return;
    }
    const auto op = static_cast<FieldOperator>(
        random_() % (static_cast<unsigned>(FieldOperator::logical_not) + 1));
    Element result;
    if (!apply(op, values_[a], values_[b], result)) result = Element{};
    add(graph.operation(op, nodes_[a], nodes_[b]), result);
  }

  void expect_same_values() {
    unrolled_.wires = nodes_;
    const std::vector<Signal> signals = {{.name_hash = 1, .size = inputs_.size()}};
    const Steps steps = to_steps(unrolled_, signals).value();
    ASSERT_TRUE(steps.is_valid());
    const auto witness = run(steps, inputs_), uniform = run(steps, inputs_, true);
    ASSERT_TRUE(witness.has_value() && uniform.has_value());
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      ASSERT_EQ(witness->reveal()[i], values_[i].standard()) << "expression " << i;
      ASSERT_EQ(uniform->reveal()[i], values_[i].standard()) << "expression " << i;
      const auto [min, max] = (*steps.ranges)[i];
      if (min > max) continue;
      ASSERT_FALSE(less_signed(values_[i].standard(), from_signed(min)) ||
                   less_signed(from_signed(max), values_[i].standard()));
    }
  }

 private:
  std::size_t random_index() { return random_() % nodes_.size(); }
  void add(NodeId node, const Element& value) {
    nodes_.push_back(node);
    values_.push_back(value);
  }

  std::minstd_rand random_;
  std::vector<Uint256> inputs_;
  Unrolled unrolled_;
  std::vector<NodeId> nodes_;
  std::vector<Element> values_;
};

TEST(Graph, SimplifiedExpressionsHaveTheSameValues) {
  for (unsigned seed = 1; seed <= 1000; ++seed) {
    Expressions expressions(seed);
    for (int i = 0; i < 60; ++i) expressions.grow();
    expressions.expect_same_values();
    if (HasFatalFailure()) FAIL() << "seed " << seed;
  }
}

TEST(Graph, AssertionsGiveInputsTheirRanges) {
  using enum FieldOperator;
  Unrolled unrolled;
  Graph& graph = unrolled.graph;
  unrolled.wires = {graph.input(0), graph.input(1), graph.input(2)};
  const auto assert_roots = [&](NodeId x, std::uint32_t root) {
    const NodeId product =
        graph.operation(multiply, x, graph.operation(subtract, x, graph.constant(root)));
    return graph.operation(equal, product, graph.constant(0));
  };
  const NodeId low_byte = graph.operation(bit_and, graph.input(2), graph.constant(255));
  unrolled.checks = {assert_roots(graph.input(0), 1), assert_roots(graph.input(1), 2),
                     graph.operation(equal, low_byte, graph.input(2))};
  const Signal signal{.name_hash = 1, .size = 3};
  EXPECT_EQ(*to_steps(unrolled, {&signal, 1}).value().ranges, (WireRanges{{0, 1}, {}, {0, 255}}));
  unrolled.guesses_paths = true;
  EXPECT_FALSE(to_steps(unrolled, {&signal, 1}).value().ranges);
}

TEST(Paths, JoiningAllHalvesGivesTheParent) {
  Graph graph;
  Paths paths(graph, {});
  const auto [with, without] = paths.split(Paths::kAlways, graph.input(0));
  const auto [both, one] = paths.split(with, graph.input(1));
  EXPECT_TRUE(paths.implies(both, with));
  EXPECT_FALSE(paths.implies(with, both));
  EXPECT_TRUE(paths.are_disjoint(both, without));
  EXPECT_TRUE(paths.are_disjoint(one, both));
  EXPECT_FALSE(paths.are_disjoint(with, both));
  const PathId rest = paths.join(one, without);
  EXPECT_TRUE(paths.are_disjoint(rest, both));
  EXPECT_EQ(paths.join(rest, both), Paths::kAlways);
}

TEST(Paths, AConditionIsDecidedOnce) {
  Graph graph;
  Paths paths(graph, {});
  const auto [with, without] = paths.split(Paths::kAlways, graph.input(0));
  const auto [again, never] = paths.split(with, graph.input(0));
  EXPECT_EQ(again, with);
  EXPECT_TRUE(paths.is_impossible(never));
  paths.exclude(without);
  EXPECT_EQ(paths.simplified(with), Paths::kAlways);
}

// A hostile program can set one variable under very many conditions.
TEST(Paths, ComparingManyPathsCanBeStopped) {
  std::stop_source stop;
  Graph graph;
  Paths paths(graph, stop.get_token());
  std::vector<PathId> parts;
  for (std::uint32_t i = 0; i < 70'000; ++i) {
    parts.push_back(paths.split(Paths::kAlways, graph.input(i)).first);
  }
  EXPECT_FALSE(paths.is_covered(Paths::kAlways, parts));
  EXPECT_FALSE(paths.is_exhausted());
  stop.request_stop();
  EXPECT_FALSE(paths.is_covered(Paths::kAlways, parts));
  EXPECT_TRUE(paths.is_exhausted());
}

TEST(UnrollLimits, GrowWithTheMemory) {
  const auto small = UnrollLimits::for_memory(1'000'000);
  EXPECT_EQ(small.nodes, 10'000U);
  EXPECT_EQ(small.scale(), 1U);
  const auto large = UnrollLimits::for_memory(16'000'000'000);
  EXPECT_EQ(large.nodes, 160'000'000U);
  EXPECT_EQ(large.scale(), 8U);
}

}  // namespace
}  // namespace zkp::prover::circom::witness
