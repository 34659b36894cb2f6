// --O1 replaces a signal only with an equal one that has a lower label, which for an input is another
// input or an output. --O2 solves a linear constraint for its highest label, and prefers other
// signals only in a group of 350 such constraints or more.
#include "prover/tools/check/removed_inputs.h"

#include "prover/tools/check/analysis/linear.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

Simplification simplification_of(const circom::ConstraintSystem& system) {
  std::size_t linear = 0;
  for (std::size_t row = 0; row < system.constraint_count(); ++row) {
    const auto is_private = [&](const Term& term) { return term.wire > system.public_count(); };
    if (system.a.row(row).empty() && std::ranges::any_of(system.c.row(row), is_private)) ++linear;
  }
  if (system.label_count <= system.wire_count || 16 * linear > system.constraint_count())
    return Simplification::equalities;
  const std::uint64_t kept_or_inputs =
      std::uint64_t{system.wire_count} + system.private_input_count;
  return linear == 0 && system.label_count > 2 * kept_or_inputs ? Simplification::linear
                                                                : Simplification::unclear;
}

bool has_labels_in_order(const circom::ConstraintSystem& system) {
  const std::size_t last_public = system.public_count();
  return system.wire_labels.empty() || (std::ranges::is_sorted(system.wire_labels) &&
                                        system.wire_labels[last_public] == last_public);
}

RemovedInputs::RemovedInputs(const circom::ConstraintSystem& system, bool is_from_circom_2)
    : system_(system),
      is_from_circom_2_(is_from_circom_2),
      simplification_(simplification_of(system)) {
  const std::uint64_t first = std::uint64_t{system.public_count()} + 1;
  std::vector<bool> has_wire(system.private_input_count);
  for (auto wire = static_cast<Wire>(first); wire < system.wire_count; ++wire) {
    if (label_of(system, wire) >= first && is_input_wire(system, wire))
      has_wire[static_cast<std::size_t>(label_of(system, wire) - first)] = true;
  }
  for (std::size_t i = 0; i < has_wire.size(); ++i) {
    if (!has_wire[i]) labels_.push_back(first + i);
  }
  for (Wire output = 1; !labels_.empty() && output <= system.public_output_count; ++output)
    stand_ins_.push_back(output);
}

bool RemovedInputs::may_be_anywhere() const {
  constexpr std::uint64_t kMinRemovedForAnyChoice = 350;
  if (!is_from_circom_2_) return !labels_.empty();
  return !labels_.empty() && simplification_ != Simplification::equalities &&
         system_.label_count >= system_.wire_count + kMinRemovedForAnyChoice;
}

// An output that differs from each removed input in one run is no copy of one.
void RemovedInputs::rule_out_copies(const ProgramRun& run) {
  if (simplification_ != Simplification::equalities || !run.witness || run.values.empty()) return;
  circom::Witness removed(labels_.size());
  for (std::size_t i = 0; i < labels_.size(); ++i)
    removed.reveal_mutable()[i] =
        run.values.reveal()[static_cast<std::size_t>(labels_[i] - system_.public_output_count - 1)];
  std::ranges::sort(removed.reveal_mutable());
  std::erase_if(stand_ins_, [&](Wire output) {
    return !std::ranges::binary_search(removed.reveal(), run.witness->reveal()[output]);
  });
}

// In a small circuit, the runs can also show that an output or a removed input is in no linear relation with the other
// outputs and inputs. The coefficients of such a relation are the unknowns, and each run is an equation.
void RemovedInputs::rule_out_stand_ins(
    std::span<const ProgramRun> runs,
    base::FunctionRef<base::Result<ProgramRun>(unsigned)> run_again, WorkMeter& effort) {
  constexpr std::uint64_t kMaxSignals = 160, kMaxWires = 4096;
  const std::uint64_t signals =
      std::uint64_t{system_.public_count()} + system_.private_input_count + 1;
  const bool is_small = signals <= kMaxSignals && system_.wire_count <= kMaxWires;
  const std::uint64_t seeds = is_small                                        ? 4 * signals + 16
                              : simplification_ == Simplification::equalities ? 2
                                                                              : 0;
  std::vector<Combination> equations;
  std::vector<ProgramRun> random_runs;
  for (unsigned seed = 0; seed < seeds && !stand_ins_.empty() && effort.time_left().count() > 0;
       ++seed) {
    auto run = run_again(seed);
    if (!run.ok() && run.error().code == base::ErrorCode::deadline_exceeded) break;
    if (!run.ok()) continue;
    // A program from --sanity_check 0 also passes over the constraints that circom has removed.
    if (!circom::check_satisfied(system_, *run->witness).ok()) return;
    Combination equation;
    const auto add = [&](const math::Uint256& value) {
      equation.push_back({static_cast<Wire>(equation.size() + 1), Fr::from_standard(value)});
    };
    if (is_small) {
      std::ranges::for_each(run->witness->reveal().subspan(1, system_.public_output_count), add);
      std::ranges::for_each(run->values.reveal(), add);
      add({1});
      tidy(equation);
      equations.push_back(std::move(equation));
    }
    if (random_runs.size() < 2) random_runs.push_back(*std::move(run));
  }
  // One round of --O2 can look like --O1, and only the equations show that an output is a sum.
  if (equations.size() < 2 * signals) {
    for (const ProgramRun& run : runs) rule_out_copies(run);
    for (const ProgramRun& run : random_runs) rule_out_copies(run);
  }
  const Combination zeros = solve_together(std::move(equations), effort);
  for (const Term& zero : zeros) std::erase(stand_ins_, zero.wire);
  const auto is_in_no_relation = [&](std::uint64_t label) {
    return std::ranges::count(zeros, label, &Term::wire) > 0;
  };
  if (std::ranges::all_of(labels_, is_in_no_relation)) stand_ins_.clear();
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
