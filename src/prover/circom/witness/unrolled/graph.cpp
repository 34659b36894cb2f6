#include "prover/circom/witness/unrolled/graph.h"

#include <algorithm>
#include <bit>

#include "prover/circom/witness/machine/element.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

__extension__ using Wide = __int128;

constexpr std::int64_t kSmallBound = std::int64_t{1} << 62;
constexpr Range kNotSmall{.min = 1, .max = 0};

std::optional<Range> small_range(Wide min, Wide max) {
  if (min <= -kSmallBound || max >= kSmallBound) return std::nullopt;
  return Range{static_cast<std::int64_t>(min), static_cast<std::int64_t>(max)};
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

// Makes the low bits, which choose the bucket, depend on all bits.
std::uint64_t mixed(std::uint64_t hash) {
  hash = (hash ^ hash >> 32) * 0x9e3779b97f4a7c15;
  return hash ^ hash >> 32;
}

std::uint64_t hash_of(const Node& node) {
  std::uint64_t hash = std::uint64_t{node.a} << 32 | node.b;
  hash ^= std::uint64_t{node.c} << 16 ^ std::uint64_t{static_cast<std::uint8_t>(node.kind)} << 60 ^
          std::uint64_t{static_cast<std::uint8_t>(node.op)} << 52;
  hash *= 0x9e3779b97f4a7c15;  // The factor is 2^64 / golden ratio (Knuth's multiplicative hash).
  return mixed(hash);
}

std::uint64_t hash_of(const Uint256& value) {
  std::uint64_t hash = 0;
  for (const std::uint64_t limb : value) hash = (hash ^ limb) * 0x9e3779b97f4a7c15;
  return mixed(hash);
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

void Graph::expect_distinct(std::size_t count) {
  expects_distinct_ = true;
  nodes_.reserve(count + count / 8);
  ranges_.reserve(nodes_.capacity());
}

bool Graph::is_hashed(const Node& node) const {
  using enum FieldOperator;
  return !expects_distinct_ || node.kind != Node::Kind::operation ||
         (node.op != add && node.op != subtract && node.op != multiply);
}

NodeId Graph::append(const Node& node, const std::optional<Range>& range) {
  nodes_.push_back(node);
  ranges_.push_back(range.value_or(kNotSmall));
  return static_cast<NodeId>(nodes_.size() - 1);
}

NodeId Graph::intern(const Node& node, const std::optional<Range>& range) {
  if (!is_hashed(node)) return append(node, range);
  if (2 * (hashed_count_ + 1) > buckets_.size()) grow();
  const bool is_constant = node.kind == Node::Kind::constant;
  const std::uint64_t hash = is_constant ? hash_of(constants_[node.a]) : hash_of(node);
  const std::size_t mask = buckets_.size() - 1;
  std::size_t bucket = hash & mask;
  while (buckets_[bucket] != 0) {
    const Node& other = nodes_[buckets_[bucket] - 1];
    const bool same = is_constant ? other.kind == Node::Kind::constant &&
                                        constants_[other.a] == constants_[node.a]
                                  : other == node;
    if (same) return buckets_[bucket] - 1;
    ++collisions_;
    bucket = (bucket + 1) & mask;
  }
  const NodeId id = append(node, range);
  buckets_[bucket] = id + 1;
  ++hashed_count_;
  return id;
}

void Graph::grow() {
  buckets_.assign(std::max<std::size_t>(1024, 2 * buckets_.size()), 0);
  const std::size_t mask = buckets_.size() - 1;
  for (NodeId id = 0; id < nodes_.size(); ++id) {
    const Node& node = nodes_[id];
    if (!is_hashed(node)) continue;
    std::size_t bucket =
        (node.kind == Node::Kind::constant ? hash_of(constants_[node.a]) : hash_of(node)) & mask;
    while (buckets_[bucket] != 0) bucket = (bucket + 1) & mask;
    buckets_[bucket] = id + 1;
  }
}

NodeId Graph::constant(const Uint256& value) {
  const auto number = small_number(value);
  constants_.push_back(value);
  const auto index = static_cast<std::uint32_t>(constants_.size() - 1);
  const NodeId id = intern({.kind = Node::Kind::constant, .a = index},
                           number ? std::optional(Range{*number, *number}) : std::nullopt);
  if (nodes_[id].a != index) constants_.pop_back();
  return id;
}

NodeId Graph::input(std::uint32_t index) {
  return intern({.kind = Node::Kind::input, .a = index}, std::nullopt);
}

std::optional<Uint256> Graph::constant_of(NodeId node) const {
  if (nodes_[node].kind != Node::Kind::constant) return std::nullopt;
  return constants_[nodes_[node].a];
}

std::optional<Range> Graph::range_of(NodeId node) const {
  const Range& range = ranges_[node];
  if (range.min > range.max) return std::nullopt;
  return range;
}

bool Graph::is_constant(NodeId node, std::uint64_t value) const {
  return nodes_[node].kind == Node::Kind::constant &&
         constants_[nodes_[node].a] == Uint256{value, 0, 0, 0};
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
  std::optional<Range> range;
  if (range_a && range_b) {
    range = Range{std::min(range_a->min, range_b->min), std::max(range_a->max, range_b->max)};
  }
  return intern({.kind = Node::Kind::select, .a = a, .b = b, .c = condition}, range);
}

NodeId Graph::operation(FieldOperator op, NodeId a, NodeId b) {
  if (is_unary(op)) b = a;
  const auto constant_a = constant_of(a);
  const auto constant_b = constant_of(b);
  if (constant_a && constant_b) {
    Element result;
    if (!apply(op, Element::from_standard(*constant_a), Element::from_standard(*constant_b),
               result)) {
      return constant(0);
    }
    return constant(result.standard());
  }
  if (is_commutative(op) && a > b) std::swap(a, b);
  if (const auto simple = simplify(op, a, b)) return *simple;
  return intern({.kind = Node::Kind::operation, .op = op, .a = a, .b = b}, range_after(op, a, b));
}

std::optional<NodeId> Graph::simplify(FieldOperator op, NodeId a, NodeId b) {
  // Commutative operands are sorted by node, so a constant can be on either side.
  const NodeId other = constant_of(a) ? b : a;
  const NodeId fixed = constant_of(a) ? a : b;
  switch (op) {
    case FieldOperator::add:
      if (is_constant(fixed, 0)) return other;
      break;
    case FieldOperator::subtract:
      if (is_constant(b, 0)) return a;
      if (a == b) return constant(0);
      break;
    case FieldOperator::multiply: {
      if (is_constant(fixed, 0)) return fixed;
      if (is_constant(fixed, 1)) return other;
      // x * (x - 1) and x * (1 - x) are 0 for bits.
      const auto excludes = [&](NodeId difference, NodeId x) {
        const Node& node = nodes_[difference];
        const auto range = range_of(x);
        return node.kind == Node::Kind::operation && node.op == FieldOperator::subtract &&
               ((node.a == x && is_constant(node.b, 1)) ||
                (node.b == x && is_constant(node.a, 1))) &&
               range && range->is_bool();
      };
      if (excludes(a, b) || excludes(b, a)) return constant(0);
      break;
    }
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
      const NodeId fixed = constant_of(a) ? a : b;
      const NodeId bit = constant_of(a) ? b : a;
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
      const NodeId fixed = constant_of(a) ? a : b;
      const NodeId other = constant_of(a) ? b : a;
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

std::optional<Range> Graph::range_after(FieldOperator op, NodeId a, NodeId b) const {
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
    case FieldOperator::add:
      if (both)
        return small_range(Wide{range_a->min} + range_b->min, Wide{range_a->max} + range_b->max);
      break;
    case FieldOperator::subtract:
      if (both)
        return small_range(Wide{range_a->min} - range_b->max, Wide{range_a->max} - range_b->min);
      break;
    case FieldOperator::multiply:
      if (both) {
        const std::array<Wide, 4> ends = {
            Wide{range_a->min} * range_b->min, Wide{range_a->min} * range_b->max,
            Wide{range_a->max} * range_b->min, Wide{range_a->max} * range_b->max};
        return small_range(*std::ranges::min_element(ends), *std::ranges::max_element(ends));
      }
      break;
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
  return std::nullopt;
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
