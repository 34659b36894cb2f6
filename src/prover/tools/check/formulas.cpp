#include "prover/tools/check/formulas.h"

#include <ranges>

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

using explain::Label;
using explain::Origins;

// A signal and its plain copies have one original. They also have one wire, unless <-- makes a copy.
class FormulaFinder {
 public:
  FormulaFinder(const explain::TracedRun& trace, const circom::ConstraintSystem& system,
                const NormalCircuit& circuit, bool has_stand_ins)
      : trace_(trace),
        system_(system),
        circuit_(circuit),
        has_stand_ins_(has_stand_ins),
        last_input_(system.public_count() + system.private_input_count),
        first_input_(system.public_output_count + 1),
        times_(circuit.wire_count(), kNone),
        is_assigned_(circuit.wire_count()),
        first_wires_(trace.originals.size(), kNone) {
    for (Wire given = 1; given < system.wire_count; ++given) {
      const auto label = static_cast<std::size_t>(label_of(system, given));
      if (label >= trace.originals.size() || !trace.is_assigned(static_cast<Label>(label)))
        continue;
      const Wire wire = circuit.term_of(given).wire;
      times_[wire] = std::min(times_[wire], trace.signal_origins[trace.originals[label]]);
      add_wire(trace.originals[label], wire);
    }
    times_[0] = 0;
    is_assigned_[0] = true;
    for (const Wire input : circuit.inputs()) is_assigned_[input] = true;
    for (Row row = 0; row < circuit.row_count(); ++row) note_assignment(row);
  }

  Formulas find(WorkMeter& effort) const {
    Formulas formulas;
    // Many hints can share one long calculation, which would be read again for each.
    const std::uint64_t limit =
        effort.spent() + 4 * std::uint64_t{trace_.origins.size()} + (1 << 20);
    for (Wire wire = 1; wire < times_.size() && !effort.is_over() && effort.spent() < limit;
         ++wire) {
      if (is_assigned_[wire] || times_[wire] == kNone) continue;
      const Label original = *trace_.origins.signal_of(times_[wire]);
      if (const Wire twin = twin_of(original, wire); twin != kNone) {
        formulas.list.push_back({wire, {twin}});
      } else if (is_input(original)) {
        // A copy of a removed input is one that <-- has made, or else an output in its place.
        if (!circuit_.is_output(wire)) formulas.list.push_back({wire, {}});
      } else if (auto sources = sources_of(original, effort)) {
        formulas.list.push_back({wire, *std::move(sources)});
        formulas.labels[wire] = original;
      }
      if (formulas.list.empty() || formulas.list.back().wire != wire) continue;
      const auto label = static_cast<Label>(label_of(system_, circuit_.original_of(wire)));
      formulas.copied[formulas.labels.contains(wire) ? original : label] = chain_of_copies(label);
    }
    std::ranges::sort(formulas.list, {}, [&](const Formula& formula) {
      return std::pair(times_[formula.wire], formula.wire);
    });
    for (const Label label : trace_.fixed_signals) {
      if (!trace_.is_assigned(label) || !is_only_asserted(label)) continue;
      formulas.only_asserted.push_back(label);
      formulas.copied[label] = chain_of_copies(label);
    }
    return formulas;
  }

 private:
  void add_wire(Label original, Wire wire) {
    if (first_wires_[original] == kNone) first_wires_[original] = wire;
    if (first_wires_[original] != wire) other_wires_[original].push_back(wire);
  }

  // The constraint of an assignment has its target on the right side, and otherwise only earlier wires.
  void note_assignment(Row row) {
    const auto wires = circuit_.wires_of(row);
    if (wires.empty()) return;
    const auto time_of = [&](Wire wire) { return times_[wire]; };
    const Wire last = *std::ranges::max_element(wires, {}, time_of);
    const auto [a, b, c] = circuit_.row(row);
    if (!has_wire(a, last) && !has_wire(b, last) &&
        std::ranges::count(wires, times_[last], time_of) == 1)
      is_assigned_[last] = true;
  }

  // Returns another wire with the same original, and prefers one that has an assignment.
  [[nodiscard]] Wire twin_of(Label original, Wire wire) const {
    const auto others = other_wires_.find(original);
    if (others == other_wires_.end()) return kNone;
    const Wire first = first_wires_[original];
    if (first != wire && is_assigned_[first]) return first;
    constexpr std::size_t kMaxTried = 64;
    for (const Wire other : others->second | std::views::take(kMaxTried)) {
      if (other != wire && is_assigned_[other]) return other;
    }
    return first == wire ? others->second.front() : first;
  }

  [[nodiscard]] bool is_input(Label label) const {
    return label >= first_input_ && label <= last_input_;
  }

  [[nodiscard]] Wire wire_of(Label label) const { return first_wires_[trace_.originals[label]]; }

  [[nodiscard]] Origins::Id source_of(Label label) const {
    return trace_.origins.source_of_signal(trace_.signal_origins[label]);
  }

  // Begins with the signal, and ends with its original.
  [[nodiscard]] std::vector<std::uint64_t> chain_of_copies(Label label) const {
    constexpr std::size_t kMaxLength = 16;
    std::vector<std::uint64_t> chain{label};
    while (label < trace_.originals.size() && trace_.originals[label] != label &&
           chain.size() < kMaxLength)
      chain.push_back(label = *trace_.origins.signal_of(source_of(label)));
    return chain;
  }

  // A signal that must equal a constant checks nothing if it is a loose copy, or a hint in no other rule.
  [[nodiscard]] bool is_only_asserted(Label label) const {
    const Label original = trace_.originals[label];
    const Wire wire = wire_of(label) == 0 ? twin_of(original, 0) : wire_of(label);
    if (wire != kNone) return !circuit_.range(wire).is_point();
    // A trace that has ended early has no values, and may have missed another use of the hint.
    return !trace_.values.empty() && source_of(original) == Origins::kUnknown &&
           !trace_.is_operand[original];
  }

  // Returns whether a signal that circom has removed cannot be hidden in other wires. That holds for
  // a constant, and for an input that nothing stands for.
  [[nodiscard]] bool is_gone(Label label, WorkMeter& effort) const {
    const auto [sources, is_complete, visited] = trace_.origins.collect(
        {&trace_.signal_origins[label], 1}, [&](Label source) { return wire_of(source) == kNone; });
    effort.spend(visited);
    return is_complete && std::ranges::all_of(sources, [&](Label source) {
             return wire_of(source) == 0 ||
                    (wire_of(source) == kNone && !(has_stand_ins_ && is_input(source)));
           });
  }

  [[nodiscard]] std::optional<std::vector<Wire>> sources_of(Label original,
                                                            WorkMeter& effort) const {
    const Origins::Id origin = source_of(original);
    const auto [sources, is_complete, visited] = trace_.origins.nearest_signals({&origin, 1});
    effort.spend(visited);
    if (!is_complete) return std::nullopt;
    std::vector<Wire> wires;
    for (const Label label : sources) {
      if (effort.is_over() || (wire_of(label) == kNone && !is_gone(label, effort)))
        return std::nullopt;
      if (wire_of(label) != kNone) wires.push_back(wire_of(label));
      const auto others = other_wires_.find(trace_.originals[label]);
      if (others != other_wires_.end()) wires.push_back(others->second.front());
    }
    return wires;
  }

  const explain::TracedRun& trace_;
  const circom::ConstraintSystem& system_;
  const NormalCircuit& circuit_;
  const bool has_stand_ins_;
  const Label last_input_, first_input_;
  // When each wire gets its value. These are origins, which are numbered in the order of time.
  std::vector<Origins::Id> times_;
  std::vector<bool> is_assigned_;
  std::vector<Wire> first_wires_;  // The index is an original's label.
  std::map<Label, std::vector<Wire>> other_wires_;
};

}  // namespace

Formulas find_unassigned_formulas(const explain::TracedRun& trace,
                                  const circom::ConstraintSystem& system,
                                  const NormalCircuit& circuit, bool has_stand_ins,
                                  WorkMeter& effort) {
  return FormulaFinder(trace, system, circuit, has_stand_ins).find(effort);
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
