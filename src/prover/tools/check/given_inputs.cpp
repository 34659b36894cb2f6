#include "prover/tools/check/given_inputs.h"

#include "prover/engine/circom_program.h"
#include "prover/engine/this_curve.h"
#include "prover/math/field/prime_name.h"
#include "prover/tools/check/analysis/linear.h"
#include "prover/tools/explain/fit.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

base::Status check_program(const engine::WitnessProgram& program,
                           const circom::ConstraintSystem& system) {
  if (&program.curve() != &engine::this_curve()) {
    return fault_in(
        base::Subject::r1cs, base::Reason::unsupported_curve,
        math::mixed_curves_message(engine::this_curve().title(), program.curve().title()));
  }
  if (const auto* circom = engine::CircomProgram::of(program))
    return explain::check_fit(system, circom->code().image());
  circom::witness::Image graph;
  graph.witness_size = program.wire_count();
  return explain::check_fit(system, graph);
}

base::SecretVector<math::Uint256> values_by_label(const engine::WitnessProgram& program,
                                                  const circom::Inputs& inputs,
                                                  const circom::ConstraintSystem& system) {
  const auto* circom = engine::CircomProgram::of(program);
  if (circom == nullptr || !circom->code().image().inputs.are_known()) return {};
  const circom::witness::DeclaredInputs& declared = circom->code().image().inputs;
  const auto arranged = declared.arrange(inputs);
  const std::uint64_t count = std::uint64_t{system.public_input_count} + system.private_input_count;
  if (!arranged.ok() || arranged->size() != count) return {};
  base::SecretVector<math::Uint256> values(arranged->size());
  for (const circom::witness::DeclaredInput& input : declared.all()) {
    const std::uint32_t first = input.signal - system.public_output_count - 1;
    if (std::uint64_t{first} + input.size > count) return {};
    std::ranges::copy(arranged->reveal().subspan(input.position, input.size),
                      values.reveal_mutable().begin() + first);
  }
  return values;
}

// --O2 leaves no linear constraint with a private wire.
bool has_private_linear_row(const circom::ConstraintSystem& system) {
  for (std::size_t row = 0; row < system.constraint_count(); ++row) {
    const auto is_private = [&](const Term& term) { return term.wire > system.public_count(); };
    if (system.a.row(row).empty() && std::ranges::any_of(system.c.row(row), is_private))
      return true;
  }
  return false;
}

}  // namespace

base::Result<std::vector<ProgramRun>> run_program(const CheckedCircuit& files,
                                                  const circom::ConstraintSystem& system,
                                                  const Job& job) {
  std::vector<ProgramRun> runs;
  if (files.program != nullptr) {
    const base::Status fits = check_program(*files.program, system);
    if (!fits.ok()) {
      return fault_in(base::Subject::wasm, fits.error().reason,
                      "it does not fit the .r1cs, because " + fits.error().message);
    }
  }
  for (const GivenInputs& given : files.inputs) {
    auto witness = files.program->calculate(given.inputs, {.stop = job.stop});
    ProgramRun& run = runs.emplace_back(given.file, std::nullopt,
                                        values_by_label(*files.program, given.inputs, system));
    if (witness.ok()) {
      run.witness = *std::move(witness);
      continue;
    }
    // A failed assertion has the first of these codes, and a division by zero the second.
    base::Error error = std::move(witness).error();
    if (error.code == base::ErrorCode::failed_precondition ||
        error.code == base::ErrorCode::internal)
      continue;
    if (error.subject == base::Subject::inputs) error.message = given.file + ": " + error.message;
    return error;
  }
  return runs;
}

// --O1 replaces a signal only with an equal one that has a lower label, which for an input is another
// input or an output. --O2 solves a linear constraint for its highest label, and prefers other
// signals only in a group of 350 such constraints or more.
RemovedInputs::RemovedInputs(const circom::ConstraintSystem& system,
                             std::span<const ProgramRun> runs)
    : may_be_optimised(system.label_count > system.wire_count && !has_private_linear_row(system)) {
  constexpr std::uint64_t kMinRemovedForAnyChoice = 350;
  const std::uint64_t first = std::uint64_t{system.public_count()} + 1;
  std::vector<bool> has_wire(system.private_input_count);
  for (auto wire = static_cast<Wire>(first); wire < system.wire_count; ++wire) {
    if (label_of(system, wire) >= first && is_input_wire(system, wire))
      has_wire[static_cast<std::size_t>(label_of(system, wire) - first)] = true;
  }
  for (std::size_t i = 0; i < has_wire.size(); ++i) {
    if (!has_wire[i]) labels.push_back(first + i);
  }
  may_be_anywhere = !labels.empty() && may_be_optimised &&
                    system.label_count - system.wire_count >= kMinRemovedForAnyChoice;
  if (labels.empty()) return;

  // With --O1, one run in which an output differs from each removed input clears that output.
  std::vector<bool> is_cleared(system.public_output_count + 1);
  for (const ProgramRun& run : runs) {
    if (may_be_optimised || !run.witness || run.values.empty()) continue;
    std::vector<math::Uint256> values;
    for (const std::uint64_t label : labels)
      values.push_back(
          run.values.reveal()[static_cast<std::size_t>(label - system.public_output_count - 1)]);
    std::ranges::sort(values);
    for (Wire output = 1; output < is_cleared.size(); ++output) {
      if (!std::ranges::binary_search(values, run.witness->reveal()[output]))
        is_cleared[output] = true;
    }
    base::wipe(values.data(), values.size() * sizeof(math::Uint256));
  }
  for (Wire output = 1; output < is_cleared.size(); ++output) {
    if (!is_cleared[output]) stand_ins.push_back(output);
  }
}

void RemovedInputs::rule_out_stand_ins(const engine::WitnessProgram& program,
                                       const circom::ConstraintSystem& system,
                                       std::span<const circom::Symbol> symbols, const Job& job) {
  constexpr std::uint64_t kMaxSignals = 100, kMaxWires = 4096;
  const std::uint64_t count = std::uint64_t{system.public_count()} + system.private_input_count;
  if (stand_ins.empty() || count > kMaxSignals || system.wire_count > kMaxWires ||
      count >= symbols.size())
    return;
  const auto one = static_cast<Wire>(count + 1);
  base::SeededRandom random(1);
  // The unknowns are the coefficients of a linear relation, by label. Each run gives an equation for them.
  std::vector<Combination> equations;
  for (unsigned run = 0; run < 4 * one + 16; ++run) {
    std::map<std::string_view, std::vector<math::Uint256>> values;
    Combination equation{{one, Fr::one()}};
    for (Wire label = system.public_output_count + 1; label < one; ++label) {
      const std::uint64_t value =
          random.next_u64() % (run % 2 == 0 && random.next_u64() % 2 == 0 ? 2
                               : run % 4 == 1                             ? UINT64_MAX
                                                                          : 100);
      const std::string_view name = symbols[label].name;
      values[circom::witness::outer_name(name.substr(name.find('.') + 1))].push_back({value});
      equation.push_back({label, Fr::from_u64(value)});
    }
    circom::Inputs inputs;
    for (auto& [name, list] : values)
      inputs.push_back({std::string(name), circom::Witness(std::move(list))});
    const auto witness =
        program.calculate(inputs, {.limits = {.time = std::chrono::seconds(1)}, .stop = job.stop});
    if (!witness.ok() && witness.error().code == base::ErrorCode::deadline_exceeded) break;
    if (!witness.ok()) continue;
    for (Wire output = 1; output <= system.public_output_count; ++output)
      equation.push_back({output, Fr::from_standard(witness->reveal()[output])});
    tidy(equation);
    equations.push_back(std::move(equation));
  }
  WorkMeter effort;
  for (const Term& zero : solve_together(std::move(equations), effort))
    std::erase(stand_ins, zero.wire);
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
