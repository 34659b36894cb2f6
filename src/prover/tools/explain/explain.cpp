#include "prover/tools/explain/explain.h"

#include <algorithm>
#include <iterator>

#include "prover/tools/explain/flow.h"
#include "prover/tools/explain/trace.h"

namespace zkp::prover::tools::explain::inline ZKP_CURVE {
namespace {

using circom::ConstraintSystem;
using Wires = std::vector<std::uint32_t>;

// The known values of a circuit's signals, and the signal that represents each wire.
class SignalValues {
 public:
  // Takes the values from a witness, so only signals with a wire get one.
  SignalValues(Symbols symbols, const circom::Witness& witness)
      : symbols_(symbols), values_(symbols.size()), has_value_(symbols.size()) {
    for (Label label = 0; label < symbols.size(); ++label) {
      if (const auto wire = symbols[label].wire) set(label, witness.reveal()[*wire]);
    }
    name_wires();
  }

  // Takes the value of every assigned signal from a trace, even if circom has removed its wire.
  SignalValues(Symbols symbols, const TracedRun& trace)
      : symbols_(symbols), values_(symbols.size()), has_value_(symbols.size()) {
    for (Label label = 0; label < symbols.size(); ++label) {
      if (trace.is_assigned(label)) set(label, trace.values.reveal()[label]);
    }
    name_wires();
    for (Label label = 0; label < symbols.size(); ++label) {
      const auto wire = symbols[label].wire;
      const Label original = trace.originals[label];
      if (wire && !labels_[*wire] && has_value_[original]) labels_[*wire] = original;
    }
  }

  // Returns the signal that represents the wire, or nothing if the wire has no value yet.
  [[nodiscard]] std::optional<Label> label_of(std::uint32_t wire) const { return labels_[wire]; }

  // REQUIRES: the wires have values.
  [[nodiscard]] std::vector<Label> labels_of(const Wires& wires) const {
    std::vector<Label> labels;
    for (const std::uint32_t wire : wires) labels.push_back(labels_[wire].value_or(0));
    return labels;
  }

  [[nodiscard]] std::vector<std::string_view> names_of(std::span<const Label> labels) const {
    std::vector<std::string_view> names;
    for (const Label label : labels) names.push_back(symbols_[label].name);
    return names;
  }

  [[nodiscard]] Listed<SignalValue> list(std::span<const Label> labels) const {
    Listed<SignalValue> listed;
    for (const std::size_t i : choose_shown(names_of(labels), kMaxListed)) {
      listed.items.push_back({std::string(symbols_[labels[i]].name), std::nullopt});
      if (has_value_[labels[i]]) listed.items.back().value = values_.reveal()[labels[i]];
    }
    listed.omitted = labels.size() - listed.items.size();
    return listed;
  }

  // Returns the signals that represent wires.
  [[nodiscard]] std::vector<Label> wired_labels() const {
    std::vector<Label> labels;
    for (const std::optional<Label> label : labels_) {
      if (label) labels.push_back(*label);
    }
    return labels;
  }

  // Returns a * b - c of a constraint, or 0 if one of its wires has no value.
  [[nodiscard]] Fr difference_of(const ConstraintSystem& system, std::size_t index) const {
    const auto a = evaluate(system.a.row(index)), b = evaluate(system.b.row(index)),
               c = evaluate(system.c.row(index));
    return a && b && c ? *a * *b - *c : Fr();
  }

  // Returns the constraints that do not hold, among those whose wires all have values.
  [[nodiscard]] std::vector<std::size_t> find_broken(const ConstraintSystem& system) const {
    std::vector<std::size_t> broken;
    for (std::size_t i = 0; i < system.constraint_count(); ++i) {
      if (difference_of(system, i) != Fr()) broken.push_back(i);
    }
    return broken;
  }

  // REQUIRES: the constraint's wires have values.
  [[nodiscard]] BrokenConstraint describe(const ConstraintSystem& system, std::size_t index) const {
    return {index, describe(system.a.row(index)), describe(system.b.row(index)),
            describe(system.c.row(index))};
  }

 private:
  void set(Label label, const math::Uint256& value) {
    values_.reveal_mutable()[label] = Fr::from_standard(value);
    has_value_[label] = true;
  }

  // Chooses the first signal with a value for each wire. In circom 0.5, a wire can have several.
  void name_wires() {
    for (Label label = 0; label < symbols_.size(); ++label) {
      const auto wire = symbols_[label].wire;
      if (!wire) continue;
      if (*wire >= labels_.size()) labels_.resize(std::size_t{*wire} + 1);
      if (has_value_[label] && !labels_[*wire]) labels_[*wire] = label;
    }
  }

  [[nodiscard]] std::optional<Fr> evaluate(std::span<const circom::Term> row) const {
    Fr sum;
    for (const circom::Term& term : row) {
      const auto label = labels_[term.wire];
      if (!label) return std::nullopt;
      sum += term.coefficient * values_.reveal()[*label];
    }
    return sum;
  }

  [[nodiscard]] LinearCombination describe(std::span<const circom::Term> row) const {
    LinearCombination described{.value = evaluate(row).value_or(Fr())};
    std::vector<circom::Term> terms(row.begin(), row.end());
    std::ranges::sort(terms, {}, &circom::Term::wire);
    for (const circom::Term& term : std::span(terms).first(std::min(terms.size(), kMaxListed))) {
      const Label label = labels_[term.wire].value_or(0);
      described.terms.items.push_back({term.coefficient, term.wire,
                                       std::string(symbols_[label].name), values_.reveal()[label]});
    }
    described.terms.omitted = terms.size() - described.terms.items.size();
    return described;
  }

  Symbols symbols_;
  base::SecretVector<Fr> values_;  // The index is a label.
  std::vector<bool> has_value_;
  std::vector<std::optional<Label>> labels_;  // The index is a wire.
};

template <class T>
std::vector<T> intersection(const std::vector<T>& sorted, const std::vector<T>& other_sorted) {
  std::vector<T> overlap;
  std::ranges::set_intersection(sorted, other_sorted, std::back_inserter(overlap));
  return overlap;
}

bool is_simplified(const ConstraintSystem& system) {
  return system.label_count > system.wire_count;
}

void set_inputs(Explanation& explanation, const SignalValues& values,
                std::span<const Label> inputs) {
  explanation.inputs = values.list(inputs);
  explanation.input_names = as_ranges(values.names_of(inputs));
}

// Keeps only both ends of a deep stack, and returns the number of removed calls. Recursive
// templates and functions can be thousands of calls deep.
template <class T>
std::size_t shorten_stack(std::vector<T>& stack) {
  constexpr std::ptrdiff_t kKeptAtEachEnd = 32;
  const std::size_t size = stack.size();
  if (std::ssize(stack) > 2 * kKeptAtEachEnd) {
    stack.erase(stack.begin() + kKeptAtEachEnd, stack.end() - kKeptAtEachEnd);
  }
  return size - stack.size();
}

// --- A witness that breaks a constraint ----------------------------------------------------------

// Returns the input signals. circom 2 numbers signals like wires, beginning with the outputs and
// inputs, and may remove private inputs. circom 0.5 numbers signals in order of declaration.
std::vector<Label> inputs_of(const ConstraintSystem& system, Symbols symbols,
                             const SignalValues& values) {
  const bool is_in_order = std::ranges::is_sorted(system.wire_labels);
  const std::uint64_t first = std::uint64_t{1} + system.public_output_count;
  const std::uint64_t end =
      std::min<std::uint64_t>(first + system.public_input_count + system.private_input_count,
                              is_in_order ? symbols.size() : system.wire_count);
  std::vector<Label> labels;
  for (std::uint64_t i = first; i < end; ++i) {
    const auto number = static_cast<std::uint32_t>(i);
    labels.push_back(is_in_order ? number : values.label_of(number).value_or(0));
  }
  return labels;
}

void set_stack(Explanation& explanation, std::string_view instance) {
  if (instance.empty()) instance = "main";
  std::vector<std::string_view> instances;
  for (; !instance.empty(); instance = parent_of(instance)) instances.push_back(instance);
  explanation.omitted_locations = shorten_stack(instances);
  for (const std::string_view name : instances) {
    explanation.stack.push_back({.instance = std::string(name)});
  }
}

// Returns the innermost instance that contains all these signals, directly or in its components.
std::string_view enclosing_instance(Symbols symbols, const Owners& owners,
                                    std::span<const Label> labels) {
  std::string_view instance = labels.empty() ? "" : owners.owner_of(symbols[labels[0]]);
  for (const Label label : labels) {
    const std::string_view name = symbols[label].name;
    if (is_below(name, instance)) continue;
    instance = parent_of({instance.begin(), std::ranges::mismatch(instance, name).in1});
  }
  return instance;
}

// Finds the instance of a constraint that circom has not simplified. Such a constraint has signals
// of its instance and of that instance's components. If all belong to one component, as in
// `c.out === 1`, the order decides: circom lists an instance's constraints before its components'.
void find_instance_as_written(Explanation& explanation, const ConstraintSystem& system,
                              std::size_t constraint, Symbols symbols, const SignalValues& values) {
  constexpr std::size_t kMaxFollowing = 10'000;
  const Owners owners(symbols);
  const auto instance_at = [&](std::size_t index) {
    return enclosing_instance(symbols, owners, values.labels_of(wires_of(system, index)));
  };
  const std::string_view instance = instance_at(constraint), parent = parent_of(instance);
  const std::vector<Label> labels = values.labels_of(wires_of(system, constraint));
  const bool is_one_level = !parent.empty() && std::ranges::all_of(labels, [&](Label label) {
    return owners.owner_of(symbols[label]) == instance;
  });
  const std::size_t end = std::min(system.constraint_count(), constraint + kMaxFollowing);
  for (std::size_t i = constraint + 1; is_one_level && i < end; ++i) {
    if (instance_at(i) == parent) return set_stack(explanation, parent);
  }
  // The constraint may still be one of the parent's last constraints.
  explanation.is_instance_inferred =
      is_one_level && constraint > 0 && instance_at(constraint - 1) != instance;
  set_stack(explanation, instance);
}

// Explains broken[0], except for the inputs involved. The callback `last_of` takes wires and
// returns the signal among them that is calculated last.
template <class LastOf>
Explanation describe_broken(const ConstraintSystem& system, std::span<const std::size_t> broken,
                            Symbols symbols, const SignalValues& values, const LastOf& last_of) {
  const Wires wires = wires_of(system, broken[0]);
  const std::vector<Label> labels = values.labels_of(wires);
  Explanation explanation{.failure = Failure::constraint,
                          .signals = values.list(labels),
                          .has_r1cs = true,
                          .constraint = values.describe(system, broken[0]),
                          .broken_count = broken.size()};
  Wires overlap = broken.size() > 1 ? wires : Wires();
  for (const std::size_t other : broken) {
    if (!overlap.empty()) overlap = intersection(overlap, wires_of(system, other));
  }
  explanation.common_signals = values.list(values.labels_of(overlap));
  if (is_simplified(system) && !wires.empty()) {
    // Simplification replaces signals with equal ones from anywhere, but usually keeps the signal
    // that the constraint assigns.
    explanation.is_instance_inferred = true;
    set_stack(explanation, Owners(symbols).owner_of(symbols[last_of(wires)]));
  } else {
    find_instance_as_written(explanation, system, broken[0], symbols, values);
  }
  explanation.instance_signals =
      values.list(signals_of_instance(symbols, explanation.stack[0].instance));
  return explanation;
}

// --- A program that stops ------------------------------------------------------------------------

// Returns the full name of an instance. `depth`, which is 1 for `main`, tells where in a signal's
// name the instance ends and the buses begin.
std::string_view instance_name(const circom::witness::Image& image, Symbols symbols,
                               std::uint32_t instance, std::size_t depth) {
  if (image.compiler == circom::witness::Compiler::circom_2) {
    return first_parts(parent_of(symbols[instance].name), depth);
  }
  const Symbols named = symbols.subspan(1);
  const auto first = std::ranges::find(named, instance, &circom::Symbol::component);
  return first == named.end() ? "" : parent_of(first->name);
}

void set_stack(Explanation& explanation, const Stop& stop, const circom::witness::Image& image,
               Symbols symbols) {
  struct NumberedCall {
    const ActiveCall* call;
    std::uint32_t instance;
    std::size_t depth;
  };
  std::vector<NumberedCall> calls;
  std::uint32_t instance = 0;
  std::size_t depth = 0;
  for (const ActiveCall& call : stop.calls) {
    if (call.instance) {
      instance = *call.instance;
      ++depth;
    }
    calls.push_back({&call, instance, depth});
  }
  explanation.omitted_locations = shorten_stack(calls);
  std::vector<Location>& stack = explanation.stack;
  std::string_view name = "main";
  for (const NumberedCall& each : calls) {
    const std::string_view found = instance_name(image, symbols, each.instance, each.depth);
    if (!found.empty()) name = found;
    const ActiveCall& call = *each.call;
    stack.push_back(
        {std::string(name), !call.instance, image.source_name(call.function), call.line});
  }
  if (stack.empty()) stack.push_back({.instance = "main"});
  std::ranges::reverse(stack);
  stack[0].file = stop.file;
}

// Replaces each signal with the one that it is a copy of, sorts them, and removes duplicates.
std::vector<Label> originals_of(std::vector<Label> labels, const TracedRun& trace) {
  for (Label& label : labels) label = trace.originals[label];
  std::ranges::sort(labels);
  labels.erase(std::unique(labels.begin(), labels.end()), labels.end());
  return labels;
}

std::size_t count_among(const std::vector<Label>& labels, const std::vector<Label>& sorted) {
  return static_cast<std::size_t>(std::ranges::count_if(
      labels, [&](Label label) { return std::ranges::binary_search(sorted, label); }));
}

// Returns the constraint that belongs to the failed line. Constraints of later lines may be broken
// too. The right one has only signals that the line reads, and its sides differ by the same amount
// as the line's sides. But if circom has replaced one of these signals, the line may be merged into
// any constraint on their sources. In that case, the most similar constraint is returned.
std::optional<BrokenConstraint> find_failed_constraint(const ConstraintSystem& system,
                                                       const SignalValues& values,
                                                       const TracedRun& trace, const Stop& stop,
                                                       const Origins::Sources& read,
                                                       const Origins::Sources& sources) {
  const bool is_in_function = !stop.calls.empty() && !stop.calls.back().instance;
  if (!stop.comparison || stop.comparison->op != "==" || is_in_function) return std::nullopt;
  const Fr difference = stop.comparison->left - stop.comparison->right;
  const std::vector<Label> wanted = originals_of(read.labels, trace);
  const std::vector<Label> related = originals_of(sources.labels, trace);
  const bool may_be_merged =
      count_among(wanted, originals_of(values.wired_labels(), trace)) < wanted.size();
  std::optional<std::size_t> best;
  // A distance is (the sides differ by another amount, extra signals, missing signals).
  std::tuple<bool, std::size_t, std::size_t> min;
  for (const std::size_t index : values.find_broken(system)) {
    const auto found = originals_of(values.labels_of(wires_of(system, index)), trace);
    const std::size_t overlap = count_among(found, wanted);
    const Fr off = values.difference_of(system, index);
    const std::tuple distance(off != difference && off != -difference, found.size() - overlap,
                              wanted.size() - overlap);
    const bool is_as_written =
        !std::get<0>(distance) && ((overlap > 0 && overlap == found.size()) || !read.is_complete);
    const bool is_merged = may_be_merged && count_among(found, related) > 0;
    if ((!is_as_written && !is_merged) || (best && distance >= min)) continue;
    best = index;
    min = distance;
  }
  if (!best) return std::nullopt;
  BrokenConstraint constraint = values.describe(system, *best);
  constraint.is_simplified = may_be_merged && min != decltype(min)();
  return constraint;
}

std::vector<Label> inputs_among(std::vector<Label> labels, const circom::witness::Image& image) {
  std::vector<bool> is_input(image.signals->count);
  for (const circom::witness::DeclaredInput& input : image.inputs.all()) {
    for (std::size_t i = input.signal; i < is_input.size() && i - input.signal < input.size; ++i) {
      is_input[i] = true;
    }
  }
  std::erase_if(labels, [&](Label label) { return !is_input[label]; });
  return labels;
}

}  // namespace

base::Result<Explanation> explain_inputs(const circom::witness::Program& program,
                                         const circom::Inputs& inputs, Symbols symbols,
                                         const ConstraintSystem* system,
                                         const std::stop_token& stop, const ExplainLimits& limits) {
  const bool finds_copies = system != nullptr && is_simplified(*system);
  ZKP_TRY(TracedRun traced, trace(program, inputs,
                                  {.finds_later_copies = finds_copies,
                                   .stop = stop,
                                   .limits = limits.program,
                                   .max_origins = limits.max_origins}));
  // A finished program leaves 0 in the wires that it does not assign.
  for (Label label = 1; !traced.stop && label < symbols.size(); ++label) {
    if (!traced.is_assigned(label) && symbols[label].wire) {
      traced.signal_origins[label] = traced.origins.add_signal(label, Origins::kNone);
    }
  }
  const SignalValues values(symbols, traced);
  Explanation explanation;
  Origins::Sources sources;
  if (traced.stop) {
    const std::array origins{traced.stop->origin};
    const Origins::Sources read = traced.origins.nearest_signals(origins);
    sources = traced.origins.all_signals(origins);
    explanation = {.failure = traced.stop->failure,
                   .comparison = traced.stop->comparison,
                   .signals = values.list(read.labels),
                   .may_lack_signals = !read.is_complete,
                   .has_r1cs = system != nullptr};
    set_stack(explanation, *traced.stop, program.image(), symbols);
    if (system != nullptr && explanation.failure == Failure::assertion) {
      explanation.constraint =
          find_failed_constraint(*system, values, traced, *traced.stop, read, sources);
    }
    explanation.instance_signals =
        values.list(signals_of_instance(symbols, explanation.stack[0].instance));
  } else {
    const auto broken =
        system != nullptr ? values.find_broken(*system) : std::vector<std::size_t>();
    if (broken.empty()) {
      return base::Error{base::ErrorCode::failed_precondition, "no assertion or constraint fails"};
    }
    const auto origin_of = [&](std::uint32_t wire) {
      return traced.signal_origins[values.label_of(wire).value_or(0)];
    };
    explanation = describe_broken(*system, broken, symbols, values, [&](const Wires& wires) {
      const Label last = values.label_of(std::ranges::max(wires, {}, origin_of)).value_or(0);
      return finds_copies ? traced.originals[last] : last;
    });
    std::vector<Origins::Id> origins;
    std::ranges::transform(wires_of(*system, broken[0]), std::back_inserter(origins), origin_of);
    sources = traced.origins.all_signals(origins);
  }
  set_inputs(explanation, values, inputs_among(std::move(sources.labels), program.image()));
  explanation.may_lack_inputs = !sources.is_complete;
  explanation.has_program = true;
  return explanation;
}

Explanation explain_witness(const circom::Witness& witness, Symbols symbols,
                            const ConstraintSystem& system) {
  const SignalValues values(symbols, witness);
  const std::vector<std::size_t> broken = values.find_broken(system);
  ZKP_ASSERT(!broken.empty());
  std::vector<Label> inputs, removed;
  Wires input_wires;
  for (const Label label : inputs_of(system, symbols, values)) {
    const auto wire = symbols[label].wire;
    (wire ? inputs : removed).push_back(label);
    if (wire) input_wires.push_back(*wire);
  }
  const Flow flow(system, input_wires);
  Explanation explanation = describe_broken(
      system, broken, symbols, values,
      [&](const Wires& wires) { return values.label_of(flow.last_of(wires)).value_or(0); });
  const std::vector<bool> is_source = flow.sources_of(wires_of(system, broken[0]));
  std::erase_if(inputs, [&](Label label) { return !is_source[symbols[label].wire.value_or(0)]; });
  set_inputs(explanation, values, inputs);
  // `x <-- input; x === 5;` looks like `x <== 5` in a .r1cs, so an empty list proves nothing.
  explanation.may_lack_inputs = inputs.empty();
  for (std::uint32_t wire = 1; wire < system.wire_count; ++wire) {
    if (is_source[wire] && !flow.is_reached(wire)) explanation.may_lack_inputs = true;
  }
  explanation.removed_inputs = as_ranges(values.names_of(removed));
  return explanation;
}

}  // namespace zkp::prover::tools::explain::inline ZKP_CURVE
