#include "prover/circom/witness/unrolled/graph.h"

#include <algorithm>
#include <bit>

#include "base/os/large_pages.h"
#include "prover/circom/witness/machine/element.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

__extension__ using Wide = __int128;

constexpr std::int64_t kSmallBound = std::int64_t{1} << 62;
constexpr Range kNotSmall{.min = 1, .max = 0};

Range small_range(Wide min, Wide max) {
  if (min <= -kSmallBound || max >= kSmallBound) return kNotSmall;
  return Range{static_cast<std::int64_t>(min), static_cast<std::int64_t>(max)};
}

Range range_of_product(const Range& x, const Range& y) {
  const Wide of_mins = Wide{x.min} * y.min, of_maxes = Wide{x.max} * y.max;
  if (x.min >= 0 && y.min >= 0) return small_range(of_mins, of_maxes);
  const Wide of_min_max = Wide{x.min} * y.max, of_max_min = Wide{x.max} * y.min;
  const auto [min, max] = std::minmax({of_mins, of_maxes, of_min_max, of_max_min});
  return small_range(min, max);
}

// Returns the signed number that a field element stands for, if that number is small.
std::optional<std::int64_t> small_number(const Uint256& value) {
  const bool negative = is_negative(value);
  const Uint256 magnitude = negative ? negative_of(value) : value;
  if ((magnitude[1] | magnitude[2] | magnitude[3]) != 0 ||
      magnitude[0] >= std::uint64_t{kSmallBound}) {
    return std::nullopt;
  }
  const auto number = static_cast<std::int64_t>(magnitude[0]);
  return negative ? -number : number;
}

// Returns n if `value` is 2^n.
std::optional<unsigned> power_of_two(const Uint256& value) {
  unsigned power = 0;
  unsigned ones = 0;
  for (std::size_t i = 0; i < 4; ++i) {
    ones += static_cast<unsigned>(std::popcount(value[i]));
    if (value[i] != 0)
      power = static_cast<unsigned>(64 * i) + static_cast<unsigned>(std::countr_zero(value[i]));
  }
  if (ones != 1) return std::nullopt;
  return power;
}

constexpr unsigned kNodeSlotBits = 12, kConstantSlotBits = 14;
constexpr std::uint64_t kGolden = 0x9e3779b97f4a7c15;  // See Knuth's multiplicative hashing.

std::uint64_t hash_of(const Node& node) {
  const std::uint64_t rest = std::uint64_t{node.c} << 16 |
                             std::uint64_t{static_cast<std::uint8_t>(node.kind)} << 8 |
                             static_cast<std::uint8_t>(node.op);
  return ((std::uint64_t{node.a} << 32 | node.b) + rest * kGolden) * kGolden;
}

std::size_t slot_of(std::uint64_t word) {
  return static_cast<std::size_t>((word ^ word >> 29) * kGolden >> (64 - kConstantSlotBits));
}

constexpr bool is_commutative(FieldOperator op) {
  switch (op) {
    case FieldOperator::add:
    case FieldOperator::multiply:
    case FieldOperator::bit_and:
    case FieldOperator::bit_or:
    case FieldOperator::bit_xor:
    case FieldOperator::logical_and:
    case FieldOperator::logical_or:
    case FieldOperator::equal:
    case FieldOperator::not_equal:
      return true;
    default:
      return false;
  }
}

constexpr bool is_comparison(FieldOperator op) {
  return op >= FieldOperator::equal && op <= FieldOperator::greater_or_equal;
}

}  // namespace

// Node 0 is the constant 0, so that each slot of the tables has a valid node from the start.
Graph::Graph()
    : nodes_{{.kind = Node::Kind::constant}},
      ranges_(1),
      constants_(1),
      recent_nodes_(1 << kNodeSlotBits),
      recent_constants_(1 << kConstantSlotBits) {}

void Graph::reserve(std::size_t node_count) {
  nodes_.reserve(node_count);
  ranges_.reserve(node_count);
  base::ask_for_large_pages(nodes_.data(), node_count * sizeof(Node));
  base::ask_for_large_pages(ranges_.data(), node_count * sizeof(Range));
}

// These two are inlined, and write member by member, so that a new node passes through registers.
[[gnu::always_inline]] inline NodeId Graph::append(Node node, Range range) {
  Node& stored = nodes_.emplace_back();
  stored.kind = node.kind;
  stored.op = node.op;
  stored.a = node.a;
  stored.b = node.b;
  stored.c = node.c;
  ranges_.emplace_back() = range;
  return static_cast<NodeId>(nodes_.size() - 1);
}

[[gnu::always_inline]] inline NodeId Graph::intern(Node node, Range range) {
  const std::uint64_t hash = hash_of(node);
  Recent& recent = recent_nodes_[static_cast<std::size_t>(hash >> (64 - kNodeSlotBits))];
  const auto rest = static_cast<std::uint32_t>(hash >> 20);
  if (recent.hash == rest && nodes_[recent.node] == node) return recent.node;
  const NodeId id = append(node, range);
  recent = {rest, id};
  return id;
}

NodeId Graph::small_constant(std::int64_t value) {
  NodeId& recent = recent_constants_[slot_of(static_cast<std::uint64_t>(value))];
  if (ranges_[recent].min == value && ranges_[recent].max == value) return recent;
  const auto index = static_cast<std::uint32_t>(constants_.size());
  constants_.push_back(from_signed(value));
  return recent = append({.kind = Node::Kind::constant, .a = index}, Range{value, value});
}

NodeId Graph::constant(const Uint256& value) {
  if (const auto number = small_number(value)) return small_constant(*number);
  NodeId& recent =
      recent_constants_[slot_of(value[0] + 3 * value[1] + 5 * value[2] + 7 * value[3])];
  if (constants_[nodes_[recent].a] == value) return recent;
  const auto index = static_cast<std::uint32_t>(constants_.size());
  constants_.push_back(value);
  return recent = append({.kind = Node::Kind::constant, .a = index}, kNotSmall);
}

NodeId Graph::input(std::uint32_t index) {
  return intern({.kind = Node::Kind::input, .a = index}, kNotSmall);
}

// A node whose range has only one value is that value, even if it is no constant.
bool Graph::is_constant(NodeId node, std::int64_t value) const {
  return ranges_[node].min == value && ranges_[node].max == value;
}

NodeId Graph::truth(NodeId node) {
  const auto range = range_of(node);
  if (range && range->is_bool()) return node;
  return operation(FieldOperator::not_equal, node, constant(0));
}

NodeId Graph::select(NodeId condition, NodeId a, NodeId b) {
  if (a == b) return a;
  if (const auto known = constant_of(condition)) return *known == Uint256{} ? b : a;
  const Node& decision = nodes_[condition];
  if (decision.kind == Node::Kind::operation && decision.op == FieldOperator::logical_not) {
    return select(decision.a, b, a);
  }
  const auto range_a = range_of(a);
  const auto range_b = range_of(b);
  Range range = kNotSmall;
  if (range_a && range_b) {
    range = Range{std::min(range_a->min, range_b->min), std::max(range_a->max, range_b->max)};
  }
  return intern({.kind = Node::Kind::select, .a = a, .b = b, .c = condition}, range);
}

NodeId Graph::operation(FieldOperator op, NodeId a, NodeId b) {
  if (is_unary(op)) b = a;
  if (is_constant(a) && is_constant(b)) {
    Element result;
    if (!apply(op, Element::from_standard(*constant_of(a)), Element::from_standard(*constant_of(b)),
               result)) {
      return constant(0);
    }
    return constant(result.standard());
  }
  if (is_commutative(op) && a > b) std::swap(a, b);
  if (op <= FieldOperator::multiply) return arithmetic(op, a, b);
  if (const auto simple = simplify(op, a, b)) return *simple;
  return intern({.kind = Node::Kind::operation, .op = op, .a = a, .b = b}, range_after(op, a, b));
}

// Makes a sum, a difference or a product, as most nodes are.
NodeId Graph::arithmetic(FieldOperator op, NodeId a, NodeId b) {
  const Range x = ranges_[a], y = ranges_[b];
  const bool are_small = x.min <= x.max && y.min <= y.max;
  Range range = kNotSmall;
  if (op == FieldOperator::add) {
    if (is_constant(a, 0)) return b;
    if (is_constant(b, 0)) return a;
    if (are_small) range = small_range(x.min + y.min, x.max + y.max);
  } else if (op == FieldOperator::subtract) {
    if (is_constant(b, 0)) return a;
    if (a == b) return constant(0);
    if (are_small) range = small_range(x.min - y.max, x.max - y.min);
  } else {
    if (is_constant(a, 0) || is_constant(b, 1)) return a;
    if (is_constant(b, 0) || is_constant(a, 1)) return b;
    if (are_small) {
      // x * (x - 1) and x * (1 - x) are 0 for bits. The difference is the later node.
      const Node& factor = nodes_[b];
      if (x.is_bool() && factor.kind == Node::Kind::operation &&
          factor.op == FieldOperator::subtract && (factor.a == a || factor.b == a) &&
          is_constant(factor.a == a ? factor.b : factor.a, 1)) {
        return constant(0);
      }
      range = range_of_product(x, y);
    }
  }
  return intern({.kind = Node::Kind::operation, .op = op, .a = a, .b = b}, range);
}

std::optional<NodeId> Graph::simplify(FieldOperator op, NodeId a, NodeId b) {
  // Commutative operands are sorted by node, so a constant can be on either side.
  const NodeId other = is_constant(a) ? b : a;
  const NodeId fixed = is_constant(a) ? a : b;
  switch (op) {
    case FieldOperator::divide:
      if (const auto divisor = constant_of(b)) {
        const math::Fr inverse = math::Fr::from_standard(*divisor).inverse();
        return operation(FieldOperator::multiply, a, constant(inverse.to_standard()));
      }
      return operation(FieldOperator::multiply, a, operation(FieldOperator::invert, b, b));
    case FieldOperator::power:
      if (is_constant(b, 0)) return constant(1);
      if (is_constant(b, 1)) return a;
      break;
    case FieldOperator::logical_not: {
      const Node& node = nodes_[a];
      if (node.kind == Node::Kind::operation && node.op == FieldOperator::logical_not) {
        return truth(node.a);
      }
      if (truth(a) != a) return operation(FieldOperator::equal, a, constant(0));
      break;
    }
    case FieldOperator::logical_and:
    case FieldOperator::logical_or: {
      const auto known = constant_of(fixed);
      if (a == b) return truth(a);
      if (!known) {
        if (truth(a) == a && truth(b) == b) break;
        return operation(op, truth(a), truth(b));
      }
      const bool decides = (*known != Uint256{}) == (op == FieldOperator::logical_or);
      return decides ? constant(op == FieldOperator::logical_or ? 1 : 0) : truth(other);
    }
    default:
      if (is_comparison(op)) return simplify_comparison(op, a, b);
      return simplify_bits(op, a, b);
  }
  return std::nullopt;
}

std::optional<NodeId> Graph::simplify_comparison(FieldOperator op, NodeId a, NodeId b) {
  const auto answer = [&](bool value) { return std::optional(constant(value ? 1 : 0)); };
  if (a == b) {
    return answer(op == FieldOperator::equal || op == FieldOperator::less_or_equal ||
                  op == FieldOperator::greater_or_equal);
  }
  const auto range_a = range_of(a);
  const auto range_b = range_of(b);
  if (!range_a || !range_b) return std::nullopt;
  const bool below = range_a->max < range_b->min;
  const bool above = range_a->min > range_b->max;
  switch (op) {
    case FieldOperator::equal:
    case FieldOperator::not_equal: {
      if (below || above) return answer(op == FieldOperator::not_equal);
      const NodeId fixed = is_constant(a) ? a : b;
      const NodeId bit = is_constant(a) ? b : a;
      const bool is_zero = is_constant(fixed, 0);
      if (!range_of(bit)->is_bool() || (!is_zero && !is_constant(fixed, 1))) return std::nullopt;
      if (is_zero == (op == FieldOperator::not_equal)) return bit;
      return opposite(bit);
    }
    case FieldOperator::less:
      if (below) return answer(true);
      if (range_a->min >= range_b->max) return answer(false);
      break;
    case FieldOperator::greater:
      if (above) return answer(true);
      if (range_a->max <= range_b->min) return answer(false);
      break;
    case FieldOperator::less_or_equal:
      if (range_a->max <= range_b->min) return answer(true);
      if (above) return answer(false);
      break;
    default:
      if (range_a->min >= range_b->max) return answer(true);
      if (below) return answer(false);
      break;
  }
  return std::nullopt;
}

std::optional<NodeId> Graph::simplify_bits(FieldOperator op, NodeId a, NodeId b) {
  constexpr unsigned kMaxBits = 62;
  const auto right = constant_of(b);
  switch (op) {
    case FieldOperator::integer_divide:
      if (!right) break;
      if (const auto power = power_of_two(*right)) {
        return operation(FieldOperator::shift_right, a, constant(*power));
      }
      break;
    case FieldOperator::modulo:
      if (!right) break;
      if (const auto power = power_of_two(*right)) {
        if (*power <= kMaxBits) return bits(a, *power, 0);
        Uint256 mask{};
        for (unsigned i = 0; i < *power; ++i) mask[i / 64] |= std::uint64_t{1} << (i % 64);
        return operation(FieldOperator::bit_and, a, constant(mask));
      }
      break;
    case FieldOperator::shift_left:
    case FieldOperator::shift_right:
      if (is_constant(b, 0)) return a;
      // A negative count reverses the direction, so that constant counts are never negative.
      if (right && is_negative(*right)) {
        return operation(op == FieldOperator::shift_left ? FieldOperator::shift_right
                                                         : FieldOperator::shift_left,
                         a, constant(negative_of(*right)));
      }
      if (right && !math::less_than(*right, {kFieldBits, 0, 0, 0})) return constant(0);
      break;
    case FieldOperator::bit_and: {
      const NodeId fixed = is_constant(a) ? a : b;
      const NodeId other = is_constant(a) ? b : a;
      const auto mask = constant_of(fixed);
      if (!mask || (*mask)[1] != 0 || (*mask)[2] != 0 || (*mask)[3] != 0) break;
      const auto count = static_cast<unsigned>(std::countr_one((*mask)[0]));
      if (count > kMaxBits || (*mask)[0] >> count != 0) break;
      const Node node = nodes_[other];
      if (node.kind == Node::Kind::operation && node.op == FieldOperator::shift_right) {
        if (const auto shift = constant_of(node.b)) {
          return bits(node.a, count, static_cast<unsigned>((*shift)[0]));
        }
      }
      return bits(other, count, 0);
    }
    default:
      break;
  }
  return std::nullopt;
}

NodeId Graph::bits(NodeId a, unsigned count, unsigned shift) {
  const std::int64_t max = (std::int64_t{1} << count) - 1;
  if (count == 0) return constant(0);
  const auto range = range_of(a);
  if (range && range->min >= 0) {
    if (shift >= 62 || range->max >> shift == 0) return constant(0);
    if (shift == 0 && range->max <= max) return a;
  }
  return intern({.kind = Node::Kind::bits, .a = a, .b = count, .c = shift}, Range{0, max});
}

Range Graph::range_after(FieldOperator op, NodeId a, NodeId b) const {
  if (is_comparison(op) || op == FieldOperator::logical_and || op == FieldOperator::logical_or ||
      op == FieldOperator::logical_not) {
    return Range{0, 1};
  }
  const auto range_a = range_of(a);
  const auto range_b = range_of(b);
  const bool both = range_a && range_b;
  const bool not_negative = both && range_a->min >= 0 && range_b->min >= 0;
  const auto all_ones = [](std::int64_t value) {
    return static_cast<std::int64_t>(std::bit_ceil(static_cast<std::uint64_t>(value) + 1) - 1);
  };
  switch (op) {
    case FieldOperator::negate:
      if (range_a) return Range{-range_a->max, -range_a->min};
      break;
    case FieldOperator::bit_or:
    case FieldOperator::bit_xor:
      if (not_negative) return Range{0, all_ones(std::max(range_a->max, range_b->max))};
      break;
    case FieldOperator::bit_and:
      if (range_a && range_a->min >= 0) return Range{0, range_a->max};
      if (range_b && range_b->min >= 0) return Range{0, range_b->max};
      break;
    case FieldOperator::shift_right: {
      const auto count = constant_of(b);
      if (!count) break;
      const auto bits = static_cast<unsigned>((*count)[0]);
      if (range_a && range_a->min >= 0) {
        return bits >= 62 ? Range{0, 0} : Range{range_a->min >> bits, range_a->max >> bits};
      }
      if (kFieldBits - bits <= 61) return Range{0, (std::int64_t{1} << (kFieldBits - bits)) - 1};
      break;
    }
    case FieldOperator::shift_left: {
      const auto count = constant_of(b);
      if (!count || (*count)[0] >= 62 || !range_a || range_a->min < 0) break;
      return small_range(Wide{range_a->min} << (*count)[0], Wide{range_a->max} << (*count)[0]);
    }
    case FieldOperator::integer_divide:
      if (not_negative) return Range{0, range_a->max};
      break;
    case FieldOperator::modulo:
      if (range_b && range_b->min > 0) return Range{0, range_b->max - 1};
      break;
    default:
      break;
  }
  return kNotSmall;
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
