#include "prover/tools/check/given_inputs.h"

#include "prover/engine/circom_program.h"
#include "prover/engine/this_curve.h"
#include "prover/math/field/prime_name.h"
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

// `values` has one for each input, in the order of the labels.
base::Result<circom::Inputs> inputs_with(std::span<const math::Uint256> values,
                                         const circom::ConstraintSystem& system,
                                         std::span<const circom::Symbol> symbols) {
  const std::size_t first = std::size_t{system.public_output_count} + 1;
  if (first + values.size() > symbols.size())
    return base::Error{base::ErrorCode::not_found, "the inputs have no names"};
  std::map<std::string_view, std::vector<math::Uint256>> by_name;
  for (std::size_t i = 0; i < values.size(); ++i) {
    const std::string_view name = symbols[first + i].name;
    by_name[circom::witness::outer_name(name.substr(name.find('.') + 1))].push_back(values[i]);
  }
  circom::Inputs inputs;
  for (auto& [name, list] : by_name)
    inputs.push_back({std::string(name), circom::Witness(std::move(list))});
  return inputs;
}

base::Result<circom::Witness> run_on_values(const engine::WitnessProgram& program,
                                            const circom::ConstraintSystem& system,
                                            std::span<const circom::Symbol> symbols,
                                            std::span<const math::Uint256> values,
                                            WorkMeter& effort, const Job& job) {
  ZKP_TRY(const circom::Inputs inputs, inputs_with(values, system, symbols));
  // These inputs are made up, and a hint can loop for ever on them.
  const std::chrono::milliseconds enough(2000 + system.label_count / 16);
  return program.calculate(
      inputs, {.limits = {.time = std::min(effort.time_left(), enough)}, .stop = job.stop});
}

FailedRun describe_refusal(const engine::WitnessProgram& program, const circom::Inputs& inputs,
                           std::string message, WorkMeter& effort, const Job& job) {
  const auto* circom = engine::CircomProgram::of(program);
  if (circom == nullptr) return {std::move(message), {}};
  const auto trace =
      explain::trace(circom->code(), inputs,
                     {.stop = job.stop, .limits = {.time = effort.time_left()}, .max_origins = 0});
  if (!trace.ok() || !trace->stop || trace->stop->calls.empty()) return {std::move(message), {}};
  const explain::ActiveCall& call = trace->stop->calls.back();
  return {std::move(message),
          FailedLine{circom->code().image().source_name(call.function), call.line}};
}

}  // namespace

base::Result<std::vector<ProgramRun>> run_program(const CheckedCircuit& files,
                                                  const circom::ConstraintSystem& system,
                                                  WorkMeter& effort, const Job& job) {
  std::vector<ProgramRun> runs;
  if (files.program != nullptr) {
    const base::Status fits = check_program(*files.program, system);
    if (!fits.ok()) {
      return fault_in(base::Subject::wasm, fits.error().reason,
                      "it does not fit the .r1cs, because " + fits.error().message);
    }
  }
  for (const GivenInputs& given : files.inputs) {
    auto witness = files.program->calculate(
        given.inputs, {.limits = {.time = effort.time_left()}, .stop = job.stop});
    if (effort.time_left().count() == 0) break;
    ProgramRun& run = runs.emplace_back(given.file, std::nullopt,
                                        values_by_label(*files.program, given.inputs, system));
    if (witness.ok()) {
      run.witness = *std::move(witness);
      continue;
    }
    // A failed assertion has the first of these codes, and a division by zero the second.
    base::Error error = std::move(witness).error();
    if (error.code == base::ErrorCode::failed_precondition ||
        error.code == base::ErrorCode::internal) {
      run.refusal =
          describe_refusal(*files.program, given.inputs, std::move(error.message), effort, job);
      continue;
    }
    if (error.subject == base::Subject::inputs) error.message = given.file + ": " + error.message;
    return error;
  }
  return runs;
}

base::Result<ProgramRun> run_on_random_inputs(const engine::WitnessProgram& program,
                                              const circom::ConstraintSystem& system,
                                              std::span<const circom::Symbol> symbols,
                                              unsigned seed, WorkMeter& effort, const Job& job) {
  base::SeededRandom random(seed);
  std::vector<math::Uint256> values(std::size_t{system.public_input_count} +
                                    system.private_input_count);
  for (math::Uint256& value : values) {
    // Many circuits take only bits, or small numbers, for some of their inputs.
    const std::array<std::uint64_t, 4> ends{100, 2, UINT64_MAX,
                                            random.next_u64() % 2 == 0 ? 2U : 100U};
    value = {random.next_u64() % ends[seed % ends.size()]};
  }
  ZKP_TRY(auto witness, run_on_values(program, system, symbols, values, effort, job));
  return ProgramRun{"", std::move(witness), circom::Witness(std::move(values))};
}

std::optional<explain::TracedRun> trace_polynomials(const CheckedCircuit& files,
                                                    const circom::ConstraintSystem& system,
                                                    std::span<const circom::Symbol> symbols,
                                                    WorkMeter& effort, const Job& job) {
  const auto* circom = engine::CircomProgram::of(*files.program);
  const std::vector ones(std::size_t{system.public_input_count} + system.private_input_count,
                         math::Uint256{1});
  const auto made_up = inputs_with(ones, system, symbols);
  if (circom == nullptr || (files.inputs.empty() && !made_up.ok())) return std::nullopt;
  const std::uint64_t terms = system.a.terms.size() + system.b.terms.size() + system.c.terms.size();
  // A hint can loop for ever on inputs that its author has not expected.
  const std::uint64_t max_steps = 64 * (terms + system.label_count) + (1 << 22);
  // A polynomial that a constraint could have takes a few operations for each of its terms.
  const auto max_origins = static_cast<explain::Origins::Id>(std::min<std::uint64_t>(
      system.label_count + 4 * terms + (1 << 20), explain::Origins::kDefaultMaxSize));
  auto trace =
      explain::trace(circom->code(), files.inputs.empty() ? *made_up : files.inputs[0].inputs,
                     {.only_polynomials = true,
                      .stop = job.stop,
                      .limits = {.time = effort.time_left()},
                      .max_steps = max_steps,
                      .max_origins = max_origins});
  return trace.ok() ? std::optional(*std::move(trace)) : std::nullopt;
}

std::optional<FailedRun> refusal_of_program(const engine::WitnessProgram& program,
                                            const circom::ConstraintSystem& system,
                                            std::span<const circom::Symbol> symbols,
                                            const circom::Witness& values, WorkMeter& effort,
                                            const Job& job) {
  const auto witness = run_on_values(program, system, symbols, values.reveal(), effort, job);
  if (witness.ok() || witness.error().code != base::ErrorCode::failed_precondition)
    return std::nullopt;
  return describe_refusal(program, *inputs_with(values.reveal(), system, symbols),
                          witness.error().message, effort, job);
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
