#include <algorithm>
#include <limits>
#include <map>
#include <unordered_map>
#include <utility>

#include "base/os/large_pages.h"
#include "prover/circom/witness/unrolled/graph_ranges.h"
#include "prover/circom/witness/unrolled/steps.h"

// Compiles the graph of an unrolled program into steps (see steps.h), and validates steps.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

// Says what a member of Step refers to.
enum class Use : std::uint8_t { nothing, small, wide, wire, number };
struct Uses {
  Use to, a, b = Use::nothing, c = Use::nothing;
};

constexpr Uses uses_of(StepKind kind) {
  using enum StepKind;
  if (kind <= less_or_equal) return {Use::small, Use::small, Use::small};
  switch (kind) {
    case select:
      return {Use::small, Use::small, Use::small, Use::small};
    case wide_invert:
    case wide_not:
    case to_montgomery:
    case to_standard:
      return {Use::wide, Use::wide};
    case wide_shift_left:
    case wide_shift_right:
      return {Use::wide, Use::wide, Use::small};
    case wide_select:
      return {Use::wide, Use::wide, Use::wide, Use::small};
    case wide_equal:
    case wide_less:
      return {Use::small, Use::wide, Use::wide};
    case wide_bits:
      return {Use::small, Use::wide, Use::number, Use::number};
    case small_to_standard:
    case small_to_montgomery:
      return {Use::wide, Use::small};
    case standard_to_small:
      return {Use::small, Use::wide};
    case write_small:
      return {Use::wire, Use::small};
    case write_standard:
    case write_montgomery:
      return {Use::wire, Use::wide};
    case check:
      return {Use::nothing, Use::small};
    default:
      return {Use::wide, Use::wide, Use::wide};
  }
}

constexpr auto kUses = [] {
  std::array<Uses, static_cast<std::size_t>(StepKind::check) + 1> uses{};
  for (std::size_t kind = 0; kind < uses.size(); ++kind)
    uses[kind] = uses_of(static_cast<StepKind>(kind));
  return uses;
}();

constexpr std::uint32_t kNone = std::numeric_limits<std::uint32_t>::max();
constexpr std::uint32_t kMaxPlaces = 1 << 22;
// Until number_places() assigns the final indices, these bits mark places of constants and inputs.
constexpr std::uint32_t kConstant = 1 << 23;
constexpr std::uint32_t kInput = 1 << 30;

// Allocates places for intermediate values, and reuses those that were released.
class PlaceAllocator {
 public:
  std::uint32_t take() {
    if (free_.empty()) return count_++;
    const std::uint32_t place = free_.back();
    free_.pop_back();
    return place;
  }
  void release(std::uint32_t place) {
    if ((place & (kConstant | kInput)) == 0) free_.push_back(place);  // kNone is skipped too.
  }
  [[nodiscard]] std::uint32_t count() const { return count_; }

 private:
  std::vector<std::uint32_t> free_;
  std::uint32_t count_ = 0;
};

// Visits the nodes that are used, in order, and emits the steps that calculate them.
class Emitter {
 public:
  Emitter(const Unrolled& unrolled, std::span<const Signal> inputs)
      : graph_(unrolled.graph),
        unrolled_(unrolled),
        nodes_(unrolled.graph.nodes()),
        values_(base::large_vector<Value>(nodes_.size())) {
    for (const auto* list : {&unrolled.wires, &unrolled.logged, &unrolled.checks})
      ends_.insert(ends_.end(), list->begin(), list->end());
    steps_.inputs.assign(inputs.begin(), inputs.end());
    steps_.witness_size = static_cast<std::uint32_t>(unrolled.wires.size());
    for (const Signal& signal : inputs) input_count_ += static_cast<std::uint32_t>(signal.size);
  }

  base::Result<Steps> run() {
    count_uses();
    // Most nodes take one step, and some need a conversion too.
    const auto used = static_cast<std::size_t>(std::ranges::count_if(values_, &Value::uses));
    steps_.steps.reserve(used + used / 2 + ends_.size());
    base::ask_for_large_pages(steps_.steps.data(), steps_.steps.capacity() * sizeof(Step));
    // The ends of each node form a linked list.
    const std::size_t wire_count = ends_.size() - unrolled_.checks.size();
    std::vector<std::uint32_t> first_end(nodes_.size(), kNone), next_end(ends_.size());
    for (auto end = static_cast<std::uint32_t>(ends_.size()); end-- > 0;) {
      next_end[end] = std::exchange(first_end[ends_[end]], end);
    }
    for (NodeId id = 0; id < nodes_.size(); ++id) {
      if (values_[id].uses == 0) continue;
      emit(id);
      for (std::uint32_t end = first_end[id]; end != kNone; end = next_end[end]) {
        finish(id, end < wire_count ? end : kNone);
        release(id);
      }
      if (small_.count() > kMaxPlaces || wide_.count() > kMaxPlaces ||
          steps_.small_constants.size() > kMaxPlaces || steps_.wide_constants.size() > kMaxPlaces) {
        return base::Error{base::ErrorCode::too_large, "it has too many values to be unrolled"};
      }
    }
    number_places();
    return std::move(steps_);
  }

 private:
  // The remaining uses of a node, and the place of its value in each form that was needed so far.
  struct Value {
    std::uint32_t uses = 0;
    std::uint32_t small = kNone, standard = kNone, montgomery = kNone;
  };

  // --- uses --------------------------------------------------------------------------------------

  template <class Visit>
  void visit_operands(const Node& node, const Visit& visit) const {
    switch (node.kind) {
      case Node::Kind::constant:
      case Node::Kind::input:
        return;
      case Node::Kind::operation:
        visit(node.a);
        if (!is_unary(node.op)) visit(node.b);
        return;
      case Node::Kind::select:
        visit(node.a);
        visit(node.b);
        visit(node.c);
        return;
      case Node::Kind::bits:
        visit(node.a);
        return;
    }
  }

  void count_uses() {
    for (const NodeId end : ends_) ++values_[end].uses;
    for (auto id = static_cast<NodeId>(nodes_.size()); id-- > 0;) {
      if (values_[id].uses == 0) continue;
      visit_operands(nodes_[id], [&](NodeId operand) { ++values_[operand].uses; });
    }
  }

  void release(NodeId id) {
    Value& value = values_[id];
    if (--value.uses != 0) return;
    small_.release(value.small);
    wide_.release(value.standard);
    wide_.release(value.montgomery);
  }

  // --- forms -------------------------------------------------------------------------------------

  struct Operands {
    std::uint32_t a = 0, b = 0, c = 0;
  };
  // The step is written in place. A processor stalls if it has to copy one that it has just put
  // together.
  [[gnu::always_inline]] void add(StepKind kind, std::uint32_t to, Operands operands) {
    Step& step = steps_.steps.emplace_back();
    step.kind = static_cast<std::uint8_t>(kind);
    step.c = operands.c & 0xffffff;
    step.to = to;
    step.a = operands.a;
    step.b = operands.b;
  }

  [[nodiscard]] bool is_small(NodeId id) const { return graph_.range_of(id).has_value(); }
  [[nodiscard]] bool is_not_negative(NodeId id) const {
    const auto range = graph_.range_of(id);
    return range && range->min >= 0;
  }
  [[nodiscard]] bool is_bit(NodeId id) const {
    return is_small(id) && graph_.range_of(id)->is_bool();
  }
  [[nodiscard]] bool is_constant(NodeId id) const {
    return nodes_[id].kind == Node::Kind::constant;
  }

  std::uint32_t small_constant(std::int64_t value) {
    const auto [found, is_new] = small_constants_.try_emplace(value, small_constants_.size());
    if (is_new) steps_.small_constants.push_back(value);
    return kConstant | static_cast<std::uint32_t>(found->second);
  }
  std::uint32_t wide_constant(const Uint256& value) {
    const auto [found, is_new] = wide_constants_.try_emplace(value, wide_constants_.size());
    if (is_new) steps_.wide_constants.push_back(value);
    return kConstant | static_cast<std::uint32_t>(found->second);
  }

  // Each function below returns the place of a node's value in one form, converting it if needed.
  // REQUIRES: is_small(id) is true for small().
  std::uint32_t small(NodeId id) {
    Value& value = values_[id];
    if (value.small == kNone) {
      if (is_constant(id)) {
        value.small = small_constant(graph_.range_of(id)->min);
      } else {
        value.small = small_.take();
        add(StepKind::standard_to_small, value.small, {.a = standard(id)});
      }
    }
    return value.small;
  }
  std::uint32_t standard(NodeId id) {
    Value& value = values_[id];
    if (value.standard == kNone) {
      if (is_constant(id)) {
        value.standard = wide_constant(*graph_.constant_of(id));
      } else {
        value.standard = wide_.take();
        if (value.small != kNone) {
          add(StepKind::small_to_standard, value.standard, {.a = value.small});
        } else {
          add(StepKind::to_standard, value.standard, {.a = value.montgomery});
        }
      }
    }
    return value.standard;
  }
  std::uint32_t montgomery(NodeId id) {
    Value& value = values_[id];
    if (value.montgomery == kNone) {
      if (is_constant(id)) {
        value.montgomery = wide_constant(math::Fr::from_standard(*graph_.constant_of(id)).limb);
      } else {
        value.montgomery = wide_.take();
        if (value.small != kNone) {
          add(StepKind::small_to_montgomery, value.montgomery, {.a = value.small});
        } else {
          add(StepKind::to_montgomery, value.montgomery, {.a = value.standard});
        }
      }
    }
    return value.montgomery;
  }
  // Returns whether both nodes are cheap to get in standard form.
  [[nodiscard]] bool prefer_standard(NodeId a, NodeId b) const {
    const auto is_standard = [&](NodeId id) {
      const Value& value = values_[id];
      return is_constant(id) || value.standard != kNone || value.small != kNone;
    };
    return is_standard(a) && is_standard(b);
  }

  // --- steps -------------------------------------------------------------------------------------

  // Emits the step that calculates a node. The operands' places are released first, so that the
  // result can reuse one of them.
  void produce_small(NodeId id, StepKind kind, Operands operands) {
    release_operands(id);
    values_[id].small = small_.take();
    add(kind, values_[id].small, operands);
  }
  void produce_standard(NodeId id, StepKind kind, Operands operands) {
    release_operands(id);
    values_[id].standard = wide_.take();
    add(kind, values_[id].standard, operands);
  }
  void produce_montgomery(NodeId id, StepKind kind, Operands operands) {
    release_operands(id);
    values_[id].montgomery = wide_.take();
    add(kind, values_[id].montgomery, operands);
  }
  void release_operands(NodeId id) {
    visit_operands(nodes_[id], [&](NodeId operand) { release(operand); });
  }
  // Replaces the node's small value, which is 0 or 1, with its opposite.
  void invert_truth(NodeId id) {
    const std::uint32_t place = values_[id].small;
    add(StepKind::bit_xor, place, {.a = place, .b = small_constant(1)});
  }

  void emit(NodeId id) {
    const Node& node = nodes_[id];
    switch (node.kind) {
      case Node::Kind::constant:
        return;
      case Node::Kind::input:
        // The inputs are the first places; see number_places().
        values_[id].standard = kInput | node.a;
        return;
      case Node::Kind::select:
        return emit_select(id, node);
      case Node::Kind::bits:
        return emit_bits(id, node);
      case Node::Kind::operation:
        return emit_operation(id, node);
    }
  }

  void emit_select(NodeId id, const Node& node) {
    const std::uint32_t condition = small(node.c);
    if (is_small(node.a) && is_small(node.b)) {
      return produce_small(id, StepKind::select, {small(node.a), small(node.b), condition});
    }
    if (prefer_standard(node.a, node.b)) {
      return produce_standard(id, StepKind::wide_select,
                              {standard(node.a), standard(node.b), condition});
    }
    produce_montgomery(id, StepKind::wide_select,
                       {montgomery(node.a), montgomery(node.b), condition});
  }

  void emit_bits(NodeId id, const Node& node) {
    if (!is_not_negative(node.a)) {
      return produce_small(id, StepKind::wide_bits, {standard(node.a), node.b, node.c});
    }
    const std::uint32_t mask = small_constant((std::int64_t{1} << node.b) - 1);
    if (node.c == 0) return produce_small(id, StepKind::bit_and, {small(node.a), mask});
    produce_small(id, StepKind::shift_right, {small(node.a), small_constant(node.c)});
    const std::uint32_t place = values_[id].small;
    add(StepKind::bit_and, place, {place, mask});
  }

  void emit_operation(NodeId id, const Node& node) {
    const NodeId a = node.a;
    const NodeId b = node.b;
    const bool both_small = is_small(a) && is_small(b);
    const bool fits = both_small && is_small(id);
    const bool both_non_negative = is_not_negative(a) && is_not_negative(b);
    switch (node.op) {
      case FieldOperator::add:
        if (fits) return produce_small(id, StepKind::add, {small(a), small(b)});
        return emit_sum(id, StepKind::wide_add, a, b);
      case FieldOperator::subtract:
        if (fits) return produce_small(id, StepKind::subtract, {small(a), small(b)});
        return emit_sum(id, StepKind::wide_subtract, a, b);
      case FieldOperator::negate:
        if (fits) return produce_small(id, StepKind::subtract, {small_constant(0), small(a)});
        if (prefer_standard(a, a)) {
          return produce_standard(id, StepKind::wide_subtract, {wide_zero_, standard(a)});
        }
        return produce_montgomery(id, StepKind::wide_subtract, {wide_zero_, montgomery(a)});
      case FieldOperator::multiply:
        if (fits) return produce_small(id, StepKind::multiply, {small(a), small(b)});
        if (is_bit(a)) return emit_product_with_bit(id, a, b);
        if (is_bit(b)) return emit_product_with_bit(id, b, a);
        return produce_montgomery(id, StepKind::wide_multiply, {montgomery(a), montgomery(b)});
      case FieldOperator::invert:
        return produce_montgomery(id, StepKind::wide_invert, {montgomery(a)});
      case FieldOperator::power:
        return produce_montgomery(id, StepKind::wide_power, {montgomery(a), standard(b)});
      case FieldOperator::integer_divide:
        if (both_non_negative) return produce_small(id, StepKind::divide, {small(a), small(b)});
        return produce_standard(id, StepKind::wide_divide, {standard(a), standard(b)});
      case FieldOperator::modulo:
        if (both_non_negative) return produce_small(id, StepKind::remainder, {small(a), small(b)});
        return produce_standard(id, StepKind::wide_remainder, {standard(a), standard(b)});
      case FieldOperator::bit_and:
        if (both_non_negative) return produce_small(id, StepKind::bit_and, {small(a), small(b)});
        return produce_standard(id, StepKind::wide_and, {standard(a), standard(b)});
      case FieldOperator::bit_or:
        if (both_non_negative) return produce_small(id, StepKind::bit_or, {small(a), small(b)});
        return produce_standard(id, StepKind::wide_or, {standard(a), standard(b)});
      case FieldOperator::bit_xor:
        if (both_non_negative) return produce_small(id, StepKind::bit_xor, {small(a), small(b)});
        return produce_standard(id, StepKind::wide_xor, {standard(a), standard(b)});
      case FieldOperator::bit_not:
        return produce_standard(id, StepKind::wide_not, {standard(a)});
      case FieldOperator::shift_left:
      case FieldOperator::shift_right:
        return emit_shift(id, node);
      case FieldOperator::logical_and:
        return produce_small(id, StepKind::bit_and, {small(a), small(b)});
      case FieldOperator::logical_or:
        return produce_small(id, StepKind::bit_or, {small(a), small(b)});
      case FieldOperator::logical_not:
        return produce_small(id, StepKind::bit_xor, {small(a), small_constant(1)});
      default:
        return emit_comparison(id, node, both_small);
    }
  }

  void emit_product_with_bit(NodeId id, NodeId bit, NodeId other) {
    const std::uint32_t condition = small(bit), zero = wide_zero_;
    if (prefer_standard(other, other))
      return produce_standard(id, StepKind::wide_select, {standard(other), zero, condition});
    produce_montgomery(id, StepKind::wide_select, {montgomery(other), zero, condition});
  }

  void emit_sum(NodeId id, StepKind kind, NodeId a, NodeId b) {
    if (prefer_standard(a, b)) return produce_standard(id, kind, {standard(a), standard(b)});
    produce_montgomery(id, kind, {montgomery(a), montgomery(b)});
  }

  void emit_shift(NodeId id, const Node& node) {
    constexpr std::int64_t kMaxSmallShift = 62;
    const bool left = node.op == FieldOperator::shift_left;
    const auto count = graph_.constant_of(node.b);
    if (!count) {
      std::uint32_t by = standard(node.b);
      if (!left) {
        const std::uint32_t opposite = wide_.take();
        add(StepKind::wide_subtract, opposite, {wide_zero_, by});
        by = opposite;
      }
      produce_standard(id, StepKind::wide_shift, {standard(node.a), by});
      if (!left) wide_.release(by);
      return;
    }
    const auto bits = static_cast<std::int64_t>((*count)[0]);
    if (is_not_negative(node.a) && is_small(id)) {
      return produce_small(id, left ? StepKind::shift_left : StepKind::shift_right,
                           {small(node.a), small_constant(std::min(bits, kMaxSmallShift))});
    }
    produce_standard(id, left ? StepKind::wide_shift_left : StepKind::wide_shift_right,
                     {standard(node.a), small_constant(bits)});
  }

  void emit_comparison(NodeId id, const Node& node, bool both_small) {
    NodeId a = node.a;
    NodeId b = node.b;
    if (node.op == FieldOperator::equal || node.op == FieldOperator::not_equal) {
      if (both_small) {
        produce_small(id, StepKind::equal, {small(a), small(b)});
      } else if (prefer_standard(a, b)) {
        produce_small(id, StepKind::wide_equal, {standard(a), standard(b)});
      } else {
        produce_small(id, StepKind::wide_equal, {montgomery(a), montgomery(b)});
      }
      if (node.op == FieldOperator::not_equal) invert_truth(id);
      return;
    }
    // a > b is b < a, and a >= b is b <= a.
    const bool swapped =
        node.op == FieldOperator::greater || node.op == FieldOperator::greater_or_equal;
    if (swapped) std::swap(a, b);
    const bool strict = node.op == FieldOperator::less || node.op == FieldOperator::greater;
    if (both_small) {
      return produce_small(id, strict ? StepKind::less : StepKind::less_or_equal,
                           {small(a), small(b)});
    }
    if (strict) return produce_small(id, StepKind::wide_less, {standard(a), standard(b)});
    produce_small(id, StepKind::wide_less, {standard(b), standard(a)});
    invert_truth(id);
  }

  // Emits the step that writes a node to a wire or, if `wire` is kNone, checks it.
  void finish(NodeId id, std::uint32_t wire) {
    const Value& value = values_[id];
    if (wire == kNone) {
      add(StepKind::check, 0, {small(id)});
    } else if (value.standard != kNone || (is_constant(id) && !is_small(id))) {
      add(StepKind::write_standard, wire, {standard(id)});
    } else if (value.small != kNone || is_constant(id)) {
      add(StepKind::write_small, wire, {small(id)});
    } else {
      add(StepKind::write_montgomery, wire, {value.montgomery});
    }
  }

  // --- places ------------------------------------------------------------------------------------

  // Assigns the final places: the inputs come first, then the constants, then all other values.
  void number_places() {
    const auto small_constants = static_cast<std::uint32_t>(steps_.small_constants.size());
    const auto wide_constants = static_cast<std::uint32_t>(steps_.wide_constants.size());
    steps_.small_places = small_constants + small_.count();
    steps_.wide_places = input_count_ + wide_constants + wide_.count();
    const auto numbered = [&](std::uint32_t place, Use use) {
      const bool is_wide = use == Use::wide;
      const std::uint32_t constants = is_wide ? input_count_ : 0;
      const std::uint32_t others = is_wide ? input_count_ + wide_constants : small_constants;
      const std::uint32_t first = (place & kInput) != 0      ? 0 - kInput
                                  : (place & kConstant) != 0 ? constants - kConstant
                                                             : others;
      return place + (is_wide || use == Use::small ? first : 0);
    };
    for (Step& step : steps_.steps) {
      const Uses& uses = kUses[step.kind];
      step.to = numbered(step.to, uses.to);
      step.a = numbered(step.a, uses.a);
      step.b = numbered(step.b, uses.b);
      if (uses.c == Use::small) step.c = numbered(step.c, uses.c) & 0xffffff;
    }
  }

  const Graph& graph_;
  const Unrolled& unrolled_;
  const std::span<const Node> nodes_;
  std::vector<Value> values_;
  std::vector<NodeId> ends_;  // The nodes that are written, and then those that are checked.
  PlaceAllocator small_, wide_;
  std::unordered_map<std::int64_t, std::size_t> small_constants_;
  std::map<Uint256, std::size_t> wide_constants_;
  std::uint32_t input_count_ = 0;
  Steps steps_;
  const std::uint32_t wide_zero_ = wide_constant({});
};

}  // namespace

bool Steps::is_valid() const {
  std::uint64_t input_count = 0;
  for (const Signal& signal : inputs) {
    if (signal.size > wide_places) return false;  // The sum must not overflow.
    input_count += signal.size;
  }
  if (small_constants.size() > small_places || input_count + wide_constants.size() > wide_places) {
    return false;
  }
  const auto end_of = [&](Use use) -> std::uint64_t {
    switch (use) {
      case Use::nothing:
        return std::numeric_limits<std::uint64_t>::max();
      case Use::small:
        return small_places;
      case Use::wide:
        return wide_places;
      case Use::wire:
        return witness_size + logged_count();
      case Use::number:
        return kFieldBits;
    }
    return 0;
  };
  // Each member of a step must be below a limit for its kind. The limits of unknown kinds stay 0.
  struct Ends {
    std::uint64_t to, a, b, c;
  };
  std::vector<Ends> ends_by_kind(256);
  for (std::size_t kind = 0; kind < kUses.size(); ++kind) {
    const Uses uses = kUses[kind];
    ends_by_kind[kind] = {end_of(uses.to), end_of(uses.a), end_of(uses.b), end_of(uses.c)};
  }
  return std::ranges::all_of(steps, [&](const Step& step) {
    const Ends& ends = ends_by_kind[step.kind];
    return step.to < ends.to && step.a < ends.a && step.b < ends.b && step.c < ends.c;
  });
}

base::Result<Steps> to_steps(const Unrolled& unrolled, std::span<const Signal> inputs) {
  ZKP_TRY(Steps steps, Emitter(unrolled, inputs).run());
  steps.log_texts = unrolled.log_texts;
  steps.place_of_guess = unrolled.place_of_guess;
  steps.guesses_paths = unrolled.guesses_paths;
  // The ranges of a guessed path would not hold for all valid witnesses.
  if (!unrolled.guesses_paths)
    steps.ranges = std::make_shared<const WireRanges>(ranges_of_wires(unrolled));
  return steps;
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
