#include "prover/tools/check/check.h"

#include <fmt/format.h>

#include "base/os/resources.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/circom/formats/r1cs_layout.h"
#include "prover/tools/check/analysis/evidence.h"
#include "prover/tools/check/analysis/hazards.h"
#include "prover/tools/check/findings.h"
#include "prover/tools/check/formulas.h"
#include "prover/tools/check/removed_inputs.h"
#include "prover/tools/explain/fit.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

// Compares the circuit with the limits before anything is allocated for it.
base::Status check_size(base::ByteView r1cs) {
  constexpr std::uint64_t kBytesPerWire = 500, kBytesPerByteOfRows = 3;
  ZKP_TRY(const auto layout, circom::R1csLayout::parse(r1cs));
  const std::uint64_t largest =
      std::max({layout.constraint_count, layout.wire_count, layout.private_input_count});
  if (largest > kMaxConstraints) {
    return base::Error{
        base::ErrorCode::resource_exhausted,
        fmt::format("it has {} constraints or signals, and the check takes at most {}", largest,
                    kMaxConstraints)};
  }
  const std::uint64_t needed =
      kBytesPerWire * layout.wire_count + kBytesPerByteOfRows * layout.constraints.size();
  const std::uint64_t usable = base::usable_resources().memory_bytes;
  if (needed <= usable) return {};
  return base::Error{base::ErrorCode::resource_exhausted,
                     fmt::format("its check needs about {} MiB of memory, and there are {}",
                                 needed >> 20, usable >> 20)};
}

// Only circom 2 writes the constraints before the header.
bool is_from_circom_2(base::ByteView r1cs) {
  constexpr std::size_t kPlaceOfFirstSection = 12;
  return r1cs[kPlaceOfFirstSection] == circom::r1cs_section::kConstraints;
}

// Gives each signal the number of its wire, and drops the others.
void label_by_wires(circom::ConstraintSystem& system, std::vector<circom::Symbol>& symbols,
                    std::span<ProgramRun> runs) {
  std::vector<circom::Symbol> of_wires;
  for (const std::uint64_t label : system.wire_labels) {
    if (label < symbols.size()) of_wires.push_back(symbols[static_cast<std::size_t>(label)]);
  }
  if (of_wires.size() != system.wire_count) of_wires.clear();
  symbols = std::move(of_wires);
  system.wire_labels.clear();
  system.label_count = system.wire_count;
  for (ProgramRun& run : runs) run.values = {};
}

const Kind& kind_of_pair(Doubt::Kind kind) {
  if (kind == Doubt::Kind::quotient) return kinds::kZeroDivisor;
  if (kind == Doubt::Kind::root) return kinds::kSecondRoot;
  return kind == Doubt::Kind::digits ? kinds::kSecondDigits : kinds::kFreeOutput;
}

const Kind& kind_of_hazard(Hazard::Kind kind) {
  switch (kind) {
    case Hazard::Kind::unused_input:
      return kinds::kUnusedInput;
    case Hazard::Kind::unbounded_operand:
      return kinds::kUnboundedOperand;
    case Hazard::Kind::unbounded_term:
      return kinds::kUnboundedTerm;
    case Hazard::Kind::selector_not_bit:
      return kinds::kSelectorNotBit;
    case Hazard::Kind::overlapping_values:
      return kinds::kOverlappingValues;
    case Hazard::Kind::aliased_bits:
      return kinds::kAliasedBits;
    case Hazard::Kind::unused_verdict:
      return kinds::kUnusedVerdict;
    case Hazard::Kind::unused_result:
      return kinds::kUnusedResult;
    case Hazard::Kind::loose_bit:
      return kinds::kLooseBit;
    case Hazard::Kind::optional_check:
      return kinds::kOptionalCheck;
  }
  ZKP_ASSERT(false);
}

// Turns the results of the analysis into findings, one step after the other.
class CircuitChecker {
 public:
  CircuitChecker(const circom::ConstraintSystem& system, const NormalCircuit& circuit,
                 const Uniqueness& uniqueness, const Formulas& formulas,
                 const RemovedInputs& removed, SignalNames& names, WorkMeter& effort)
      : system_(system),
        circuit_(circuit),
        uniqueness_(uniqueness),
        formulas_(formulas),
        removed_(removed),
        names_(names),
        effort_(effort),
        evidence_(system, circuit, uniqueness, effort),
        findings_(names) {
    for (Wire output = 1; output <= system.public_output_count; ++output) {
      const bool is_proved = uniqueness.is_proved(circuit.term_of(output).wire);
      report_.outputs.push_back(
          {names.name_of(output), is_proved ? Verdict::proved_unique : Verdict::undecided});
    }
  }

  base::Status compare_with_program(ProgramRun& run) {
    if (!run.witness) {
      try_refused_inputs(run);
      return {};
    }
    ZKP_TRY(const auto broken, circom::find_unsatisfied(system_, *run.witness));
    if (!broken) {
      evidence_.add_witness(*run.witness);
      return {};
    }
    Wire last = 0;
    for (const circom::SparseMatrix* matrix : {&system_.a, &system_.b, &system_.c}) {
      for (const Term& term : matrix->row(*broken)) last = std::max(last, term.wire);
    }
    findings_.add_for_inputs(kinds::kRejectedWitness, run.file, label_of(system_, last),
                             *std::move(run.witness));
    return {};
  }

  void search_second_witnesses(bool is_quick) {
    if (removed_.may_be_anywhere() && is_optimised_) return;
    evidence_.examine_doubts([&](Wire wire) { return names_.place_of(label(wire)); });
    if (!is_quick) evidence_.force_divisors_to_zero();
    for (WitnessPair& pair : evidence_.take_pairs()) {
      refuted_places_.insert(names_.place_of(label(pair.wire)));
      if (removed_.may_be_anywhere()) {
        findings_.add_in_template(kinds::kFreeOrStandIn, label(pair.wire));
        continue;
      }
      const Doubt& doubt = uniqueness_.doubts[uniqueness_.causes[pair.wire]];
      FindingList::Group& group =
          findings_.add_in_template(kind_of_pair(doubt.kind), label(pair.wire));
      for (const std::size_t output : pair.outputs) {
        report_.outputs[output].verdict = Verdict::not_unique;
        group.outputs.insert(output + 1);
      }
      count_if_unused(pair.wire, group);
      group.witnesses.push_back(std::move(pair.first));
      group.witnesses.push_back(std::move(pair.second));
    }
    for (const auto& [place, loose] : evidence_.loose_wires()) {
      // After --O2, the search fails far from a wire even if the constraints determine it.
      if (refuted_places_.contains(place) || (is_optimised_ && !loose.has_second_witness)) continue;
      const Kind& kind = removed_.may_be_anywhere() ? kinds::kFreeOrStandIn : kinds::kFreeSignal;
      for (const Wire wire : evidence_.doubts_like(loose.wire))
        findings_.add_in_template(kind, label(wire));
    }
  }

  void report_formulas() {
    for (const std::uint64_t signal : formulas_.only_asserted)
      findings_.add_in_template(kinds::kUnconstrainedConstant, signal);
    for (const Doubt& doubt : uniqueness_.doubts) {
      if (!doubt.is_formula || refuted_places_.contains(names_.place_of(label(doubt.wire))))
        continue;
      const bool may_be_input = circuit_.is_output(doubt.wire) && !uniqueness_.stand_ins.empty();
      findings_.add_in_template(may_be_input ? kinds::kFreeOrStandIn : kinds::kUnconstrainedFormula,
                                label(doubt.wire));
    }
  }

  // Later doubts can be mere effects of the first. An open output gets a finding of its own.
  void report_first_free_wire() {
    const auto first = std::ranges::find(uniqueness_.doubts, Doubt::Kind::free, &Doubt::kind);
    if (first == uniqueness_.doubts.end() || first->is_formula || is_optimised_) return;
    // A hint with a range check, such as a limb of a large quotient, is more often beyond the rules than faulty.
    if (circuit_.range(first->wire).is_known()) return;
    const std::uint32_t place = names_.place_of(label(first->wire));
    const auto is_proved = [&](Wire output) { return uniqueness_.is_proved(output); };
    if (std::ranges::all_of(circuit_.outputs(), is_proved) &&
        !evidence_.loose_wires().contains(place) && !effort_.is_over())
      findings_.add_in_template(
          removed_.may_be_anywhere() ? kinds::kFreeOrStandIn : kinds::kUnprovedSignal,
          label(first->wire));
  }

  // Gives the program some inputs that the search has chosen, to find rules that only assert() has.
  void try_program_on_other_inputs(
      base::FunctionRef<std::optional<FailedRun>(const circom::Witness&)> refusal_of) {
    if (!removed_.labels().empty()) return;
    const std::size_t count = std::size_t{system_.public_input_count} + system_.private_input_count;
    for (const unsigned style : {Search::kSmallNumbers, Search::kLargeNumbers}) {
      auto witness = evidence_.find_witness_in_style(style);
      if (!witness) continue;
      const auto inputs = witness->reveal().subspan(system_.public_output_count + 1, count);
      auto refusal = refusal_of(circom::Witness::copy_of(inputs));
      if (!refusal) continue;
      FindingList::Group& group =
          findings_.add_in_template(kinds::kOnlyAsserted, SignalNames::kWholeCircuit);
      group.detail = std::move(refusal->message);
      group.failed_line = std::move(refusal->place);
      group.witnesses.push_back(*std::move(witness));
      return;
    }
  }

  void find_warnings(bool is_quick) {
    constexpr int kMaxExamples = 8;
    std::size_t open_stand_ins = 0;
    for (const Wire output : removed_.stand_ins()) {
      const Wire wire = circuit_.term_of(output).wire;
      if (uniqueness_.is_proved(wire)) continue;
      ++open_stand_ins;
      if (circuit_.rows_of(wire).empty())
        count_if_unused(wire, findings_.add_at_use(kinds::kUnusedOutput, output));
    }
    // After --O1, an output stands for one input at most. After --O2, it can stand for a sum.
    const bool may_be_in_sum = open_stand_ins > 0 && removed_.may_be_in_sums();
    if (!is_optimised_ && !may_be_in_sum && removed_.are_surely_removed() &&
        removed_.labels().size() > open_stand_ins) {
      for (const std::uint64_t input : removed_.labels())
        findings_.add_at_use(kinds::kUnusedInput, input);
    }
    int examples = 0;
    for (const Hazard& hazard :
         without_ends_of_loops(find_hazards(circuit_, uniqueness_, effort_))) {
      const std::uint64_t signal = label(hazard.wire);
      const bool is_alias = hazard.kind == Hazard::Kind::aliased_bits;
      if (is_alias && refuted_places_.contains(names_.place_of(signal))) continue;
      FindingList::Group& group = findings_.add_at_use(kind_of_hazard(hazard.kind), signal);
      count_if_unused(hazard.wire, group);
      if (is_quick || !hazard.bad_value || group.signals.size() > 1 || ++examples > kMaxExamples)
        continue;
      auto example = evidence_.find_witness_with(std::array{Term{hazard.wire, *hazard.bad_value}});
      if (example) group.witnesses.push_back(*std::move(example));
    }
  }

  CircuitReport finish(const CheckedCircuit& files) && {
    for (std::size_t i = 0; i < report_.outputs.size(); ++i) {
      if (report_.outputs[i].verdict == Verdict::undecided) add_undecided(i);
    }
    report_.has_timed_out = effort_.is_over();
    std::move(findings_).finish(files.accepted, formulas_.copied, report_);
    list_not_checked(files);
    return std::move(report_);
  }

 private:
  [[nodiscard]] std::uint64_t label(Wire wire) const {
    const auto calculated = formulas_.labels.find(wire);
    return calculated != formulas_.labels.end() ? calculated->second
                                                : label_of(system_, circuit_.original_of(wire));
  }

  // A loop often leaves the verdict of its first or last round unused, and uses all others.
  [[nodiscard]] std::vector<Hazard> without_ends_of_loops(std::vector<Hazard> hazards) const {
    std::map<std::string, std::vector<Wire>> unused;
    for (const Hazard& hazard : hazards) {
      if (hazard.kind == Hazard::Kind::unused_verdict)
        unused[names_.use_of(label(hazard.wire))].push_back(hazard.wire);
    }
    std::set<Wire> dropped;
    for (const auto& [use, wires] : unused) {
      if (effort_.time_left().count() > 0 &&
          4 * wires.size() <= names_.count_with_use_of(label(wires[0])))
        dropped.insert(wires.begin(), wires.end());
    }
    std::erase_if(hazards, [&](const Hazard& hazard) { return dropped.contains(hazard.wire); });
    return hazards;
  }

  void count_if_unused(Wire wire, FindingList::Group& group) const {
    if (circuit_.is_public(wire) && circuit_.rows_of(wire).empty()) ++group.unused_public_count;
  }

  // An input without a wire cannot be fixed, and the program may have refused its value.
  void try_refused_inputs(const ProgramRun& run) {
    const std::uint64_t first_input = std::uint64_t{system_.public_output_count} + 1;
    bool can_fix_all = !run.values.empty() && removed_.labels().empty();
    Combination fixed;
    for (Wire wire = 1; can_fix_all && wire < system_.wire_count; ++wire) {
      if (!is_input_wire(system_, wire)) continue;
      const auto place =
          static_cast<std::size_t>(std::max(label_of(system_, wire), first_input) - first_input);
      const Fr value =
          Fr::from_standard(run.values.reveal()[std::min(place, run.values.size() - 1)]);
      const Term same = circuit_.term_of(wire);
      if (same.wire != 0) fixed.push_back({same.wire, value});
      if (same.wire == 0 && same.coefficient != value) can_fix_all = false;
    }
    auto witness = can_fix_all ? evidence_.find_witness_with(fixed) : std::nullopt;
    base::wipe(fixed.data(), fixed.size() * sizeof(Term));
    if (witness) {
      FindingList::Group& group = findings_.add_for_inputs(
          kinds::kMissingConstraint, run.file, SignalNames::kWholeCircuit, *std::move(witness));
      group.detail = fmt::format(" ({})", run.refusal.message);
      group.failed_line = run.refusal.place;
      return;
    }
    report_.not_checked.push_back(
        fmt::format("Anything with {}: the witness program refuses these inputs ({}), and no "
                    "witness with them was found.",
                    run.file, run.refusal.message));
  }

  void add_undecided(std::size_t output) {
    const std::uint32_t cause = uniqueness_.causes[circuit_.outputs()[output]];
    if (cause == kNone || effort_.is_over()) {
      findings_.add_in_template(kinds::kUndecidedInTime, output + 1);
      return;
    }
    const Doubt& doubt = uniqueness_.doubts[cause];
    findings_.add_in_template(kind_of_undecided(doubt, output), label(doubt.wire))
        .outputs.insert(output + 1);
  }

  [[nodiscard]] const Kind& kind_of_undecided(const Doubt& doubt, std::size_t output) const {
    if (is_optimised_) return kinds::kUndecidedOptimised;
    if (doubt.kind == Doubt::Kind::quotient) return kinds::kUndecidedDivisor;
    if (doubt.kind == Doubt::Kind::stand_in || removed_.may_be_anywhere() ||
        std::ranges::binary_search(removed_.stand_ins(), output + 1))
      return kinds::kUndecidedStandIn;
    return evidence_.has_witness() ? kinds::kUndecidedOther : kinds::kUndecidedWithoutInputs;
  }

  void list_not_checked(const CheckedCircuit& files) {
    std::vector<std::string>& list = report_.not_checked;
    if (report_.has_timed_out)
      list.emplace_back("Whatever the time limit has cut off, which includes warnings.");
    if (is_optimised_)
      list.emplace_back(
          "Most patterns of warnings, which --O2 hides. Compile the circuit with --O1 for this "
          "check.");
    if (removed_.may_be_anywhere())
      list.emplace_back(
          "Whether there are second witnesses, because circom has removed private inputs. Compile "
          "the circuit with --O0 for this check.");
    if (files.is_program_older)
      list.emplace_back(
          "What only the witness program shows, because its file is older than the .r1cs. Compile "
          "both again.");
    if (files.inputs.empty())
      list.emplace_back(
          "Whether the witness program agrees with the constraints for real inputs. That needs the "
          ".wasm and --inputs.");
    list.emplace_back(
        "Whether the constraints say what you mean. Unique outputs can be the wrong ones, and a "
        "missing rule "
        "shows only in a review.");
  }

  const circom::ConstraintSystem& system_;
  const NormalCircuit& circuit_;
  const Uniqueness& uniqueness_;
  const Formulas& formulas_;
  const RemovedInputs& removed_;
  const bool is_optimised_ = simplification_of(system_) == Simplification::linear;
  SignalNames& names_;
  WorkMeter& effort_;
  WitnessCollector evidence_;
  FindingList findings_;
  std::set<std::uint32_t> refuted_places_;
  CircuitReport report_;
};

}  // namespace

base::Result<CircuitReport> check_circuit(const CheckedCircuit& files, const Job& job) {
  const auto begin_step = [&](double fraction, const char* step) -> base::Status {
    if (job.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "cancelled"};
    if (job.progress) job.progress(fraction, step);
    return {};
  };
  WorkMeter effort(WorkMeter::Clock::now() + files.options.time_limit, job.stop);
  ZKP_CHECK(about(base::Subject::r1cs, check_size(files.r1cs)));
  ZKP_CHECK(begin_step(0, "reading"));
  ZKP_TRY(auto system, about(base::Subject::r1cs, circom::read_r1cs(files.r1cs)));
  std::vector<circom::Symbol> symbols;
  if (!files.sym.empty()) {
    ZKP_TRY(symbols, about(base::Subject::sym, circom::read_symbols(files.sym)));
    ZKP_CHECK(explain::fit_symbols(symbols, system));
  }
  ZKP_TRY(std::vector<ProgramRun> runs, run_program(files, system, effort, job));
  // Runs with other inputs than the user's need a program that numbers its signals like the check.
  const bool has_program =
      files.program != nullptr && !files.is_program_older && has_labels_in_order(system);
  if (!has_labels_in_order(system)) label_by_wires(system, symbols, runs);
  SignalNames names(symbols);
  RemovedInputs removed(system, is_from_circom_2(files.r1cs));
  const auto run_again = [&](unsigned seed) {
    return run_on_random_inputs(*files.program, system, symbols, seed, effort, job);
  };
  if (has_program) removed.rule_out_stand_ins(runs, run_again, effort);

  ZKP_CHECK(begin_step(0.1, "ranges"));
  const NormalCircuit circuit(system, job.stop);
  ZKP_CHECK(begin_step(0.25, "proof of uniqueness"));
  std::vector<Wire> stand_ins;
  for (const Wire output : removed.stand_ins()) stand_ins.push_back(circuit.term_of(output).wire);
  Formulas formulas;
  if (has_program) {
    if (const auto trace = trace_polynomials(files, system, symbols, effort, job))
      formulas = find_unassigned_formulas(*trace, system, circuit,
                                          !stand_ins.empty() || removed.may_be_anywhere(), effort);
  }
  const Uniqueness uniqueness = prove_unique(circuit, stand_ins, effort, formulas.list);

  ZKP_CHECK(begin_step(0.4, "second witnesses"));
  CircuitChecker checker(system, circuit, uniqueness, formulas, removed, names, effort);
  for (ProgramRun& run : runs) ZKP_CHECK(checker.compare_with_program(run));
  runs.clear();
  checker.search_second_witnesses(files.options.is_quick);
  checker.report_formulas();
  checker.report_first_free_wire();
  ZKP_CHECK(begin_step(0.8, "warnings"));
  checker.find_warnings(files.options.is_quick);
  if (has_program) {
    checker.try_program_on_other_inputs([&](const circom::Witness& values) {
      return refusal_of_program(*files.program, system, symbols, values, effort, job);
    });
  }
  ZKP_CHECK(begin_step(1, "warnings"));
  return std::move(checker).finish(files);
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
