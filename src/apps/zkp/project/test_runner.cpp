#include "apps/zkp/project/test_runner.h"

#include <fmt/format.h>

#include "apps/zkp/project/build_steps.h"

namespace zkp::apps {
namespace {

constexpr std::size_t kMaxShownValues = 8;

bool is_removed(const prover::circom::Symbol& symbol) { return !symbol.wire; }

// `place` is a template, or a component with or without "main." and its indices.
bool has_failed_in(const nlohmann::ordered_json& explanation, const std::string& place) {
  return std::ranges::any_of(explanation["stack"], [&](const auto& location) {
    return location["name"] == place ||
           is_selected(location["instance"].template get<std::string>(), place);
  });
}

}  // namespace

base::Result<TestRunner> TestRunner::open(const project::ProjectCircuit& circuit,
                                          const cli::Environment& environment) {
  const project::BuiltFiles& files = circuit.built;
  ZKP_TRY(auto wasm, UserFile::open(files.wasm, Kind::wasm));
  ZKP_TRY_FILE(auto program, files.wasm.string(), read_program(wasm));
  ZKP_TRY(const auto r1cs, R1csFile::open(files.r1cs.string()));
  ZKP_TRY_FILE(auto constraints, files.r1cs.string(),
               r1cs.tools.witnesses().read_constraints(r1cs.bytes()));
  ZKP_TRY(auto signals,
          NamedSignals::open(files.sym.string(), program->curve(), program->wire_count()));
  const std::size_t first_count =
      1 + std::size_t{r1cs.header.public_count()} + r1cs.header.private_input_count;
  const bool has_all_inputs = std::ranges::none_of(
      signals.symbols().first(std::min(first_count, signals.symbols().size())), is_removed);
  return TestRunner(circuit, environment, std::move(wasm), std::move(program),
                    std::move(constraints), std::move(signals), has_all_inputs);
}

bool TestRunner::needs_all_signals(const project::CircuitTest& test) const {
  const auto lacks = [&](const project::TestValues& values) {
    const auto selected = signals_.select(values.name);
    return selected.ok() && std::ranges::any_of(*selected, is_removed);
  };
  const bool is_mixed = !has_all_inputs_ || std::ranges::count(circuit_.options, "--O2") > 0;
  return std::ranges::any_of(test.expected, lacks) || std::ranges::any_of(test.forged, lacks) ||
         (is_mixed && !test.forged.empty());
}

base::Result<std::string> TestRunner::run(const project::CircuitTest& test) const {
  auto problem = judge(test);
  if (environment_.stop.stop_requested())
    return base::Error{base::ErrorCode::cancelled, "interrupted"};
  if (problem.ok()) return problem;
  return fmt::format("The test cannot run: {}", fmt::join(base::lines_of(problem.error()), "\n"));
}

base::Result<std::string> TestRunner::judge(const project::CircuitTest& test) const {
  ZKP_TRY(const auto inputs, program_->curve().read_inputs(test.inputs, {}));
  prover::Job job = logging_job(environment_);
  job.timing = prover::Timing::fastest;
  const auto witness = prover::engine::calculate_witness(*program_, inputs, job);
  if (!witness.ok()) {
    // A missing or misspelt input must not pass for the failure that a test expects.
    const base::Reason reason = witness.error().reason;
    if (reason != base::Reason::unsatisfied && reason != base::Reason::program_failed) {
      base::Error error = witness.error();
      const auto missing = tools_of(program_->curve())
                               .witnesses()
                               .name_missing_inputs(*program_, inputs, signals_.symbols());
      if (!missing.empty()) error.message += fmt::format(". Missing: {}", fmt::join(missing, ", "));
      return error;
    }
    return judge_failure(test, inputs);
  }
  ZKP_TRY(const auto broken, constraints_->find_unsatisfied(*witness));
  if (broken) return judge_failure(test, inputs);
  if (test.fails) return std::string("The circuit accepts these inputs.");
  ZKP_TRY(const std::string differences, compare_values(test, *witness));
  return differences.empty() && !test.forged.empty() ? try_forgery(test, *witness) : differences;
}

base::Result<std::string> TestRunner::judge_failure(const project::CircuitTest& test,
                                                    const prover::circom::Inputs& inputs) const {
  if (test.fails && test.fails_in.empty()) return std::string();
  const auto sources = source_finder(sources_of(circuit_), {circuit_.built.r1cs.string()});
  ZKP_TRY(const auto explanation, tools_of(program_->curve())
                                      .witnesses()
                                      .explain(*program_, inputs, signals_.symbols(),
                                               constraints_.get(), sources, environment_.stop));
  if (!test.fails) return explanation.text;
  if (has_failed_in(explanation.json, test.fails_in)) return std::string();
  return fmt::format("The inputs fail, but not in {}.\n{}", test.fails_in, explanation.text);
}

base::Result<std::string> TestRunner::compare_values(const project::CircuitTest& test,
                                                     const prover::circom::Witness& witness) const {
  std::vector<std::string> lines;
  for (const auto& [name, json] : test.expected) {
    ZKP_TRY(const auto wanted, signals_.read_values(name, json));
    for (const auto& [signal, value] : wanted) {
      const prover::math::Uint256& got = witness.reveal()[value.wire];
      if (got != value.value && lines.size() < kMaxShownValues)
        lines.push_back(fmt::format("{} is {}, want {}", signal, decimal_text_of(got),
                                    decimal_text_of(value.value)));
    }
  }
  return fmt::to_string(fmt::join(lines, "\n"));
}

base::Result<std::string> TestRunner::try_forgery(const project::CircuitTest& test,
                                                  const prover::circom::Witness& honest) const {
  tools::Forgery forgery;
  for (const std::string& name : test.chosen) {
    ZKP_TRY(const auto symbols, signals_.select(name));
    for (const auto& symbol : symbols) forgery.free_inputs.push_back(symbol.wire.value_or(0));
  }
  for (const auto& [name, json] : test.forged) {
    ZKP_TRY(const auto values, signals_.read_values(name, json));
    for (const auto& [signal, value] : values) forgery.changes.push_back(value);
  }
  const auto is_honest = [&](const tools::WireValue& change) {
    return honest.reveal()[change.wire] == change.value;
  };
  if (std::ranges::all_of(forgery.changes, is_honest))
    return std::string("The honest witness has the forged values too.");
  const auto forged = constraints_->forge(honest, forgery, environment_.stop);
  if (!forged) return std::string();
  std::vector<std::string> lines = {"The constraints accept a dishonest witness:"};
  for (const prover::circom::Symbol& symbol : signals_.symbols()) {
    if (!symbol.wire || forged->reveal()[*symbol.wire] == honest.reveal()[*symbol.wire]) continue;
    if (lines.size() > kMaxShownValues)
      return fmt::format("{}\n  and more", fmt::join(lines, "\n"));
    lines.push_back(fmt::format("  {} = {}, in place of {}", symbol.name,
                                decimal_text_of(forged->reveal()[*symbol.wire]),
                                decimal_text_of(honest.reveal()[*symbol.wire])));
  }
  return fmt::to_string(fmt::join(lines, "\n"));
}

}  // namespace zkp::apps
