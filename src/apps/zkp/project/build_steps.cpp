#include "apps/zkp/project/build_steps.h"

#include <fmt/format.h>

#include "apps/zkp/project/named_key.h"
#include "apps/zkp/shared/check_output.h"
#include "apps/zkp/shared/circuit_check.h"
#include "apps/zkp/shared/key_warnings.h"
#include "cli/output/table.h"
#include "project/circuit_tests.h"
#include "project/typescript.h"
#include "statement/proof_systems.h"

namespace zkp::apps {
namespace {

base::Status write_text(const std::filesystem::path& path, std::string_view text) {
  return base::write_file(path, base::as_bytes(text));
}

}  // namespace

SourceArguments sources_of(const project::ProjectCircuit& circuit) {
  SourceArguments sources{circuit.main_file().string(), {}};
  for (const std::filesystem::path& folder : circuit.libraries) {
    if (std::error_code missing; is_directory(folder, missing))
      sources.libraries.push_back(folder.string());
  }
  return sources;
}

void say_about(const project::ProjectCircuit& circuit, const std::string& text) {
  cli::say_as_zkp(stderr, {circuit.name + ": " + cli::printable(text)});
}

std::vector<std::string> example_inputs_of(const project::ProjectCircuit& circuit) {
  constexpr std::size_t kMaxExamples = 3;
  std::vector<std::string> examples;
  const auto tests = project::read_tests(circuit.tests);  // `zkp test` reports their errors.
  for (const project::CircuitTest& test :
       tests.ok() ? std::span(*tests) : std::span<const project::CircuitTest>()) {
    if (!test.fails && examples.size() < kMaxExamples &&
        std::ranges::count(examples, test.inputs) == 0)
      examples.push_back(test.inputs);
  }
  return examples;
}

base::Result<std::string> remove_derived_files(const project::ProjectCircuit& circuit) {
  const project::BuiltFiles& files = circuit.built;
  for (const auto& path :
       {files.development_key, files.verification_key, files.contract, files.types}) {
    std::error_code error;
    if (path != circuit.own_key && !has_contributions(path)) remove(path, error);
    if (error) return base::file_error(path, "remove", error.value());
  }
  return std::string();
}

base::Result<std::string> check_built_circuit(const project::ProjectCircuit& circuit,
                                              std::span<const std::string> examples,
                                              bool is_thorough,
                                              const cli::Environment& environment) {
  using Finding = tools::check::CircuitFinding;
  constexpr std::uint32_t kConstraintsPerMs = 20;
  ZKP_TRY(const auto r1cs, R1csFile::open(circuit.built.r1cs.string()));
  FilesToCheck files{.r1cs = circuit.built.r1cs.string(),
                     .sym = circuit.built.sym.string(),
                     .wasm = circuit.built.wasm.string(),
                     .examples = {examples.begin(), examples.end()},
                     .accepted = circuit.accepted.string()};
  if (!is_thorough)
    files.options.time_limit =
        std::chrono::milliseconds(700 + r1cs.header.constraint_count / kConstraintsPerMs);
  cli::ProgressLine progress(circuit.name);
  const auto report = check_circuit(files, r1cs.bytes(), watched_job(environment, progress));
  progress.end();
  if (!report.ok() && report.error().code == base::ErrorCode::resource_exhausted)
    return "it was not checked: " + report.error().message;
  if (!report.ok()) return report.error();

  const auto sources = report->findings.empty()
                           ? std::vector<tools::explain::SourceFile>()
                           : source_finder(sources_of(circuit), {files.r1cs})("", 0);
  std::size_t errors = 0, warnings = 0, others = 0;
  for (const Finding& finding : report->findings) {
    if (finding.is_accepted()) continue;
    ++(finding.severity == Finding::Severity::error ? errors : others);
    warnings += finding.severity == Finding::Severity::warning ? 1 : 0;
    cli::say_as_zkp(stderr, {describe_finding({finding, place_of(finding, sources), {}, false})});
  }
  const std::string command = fmt::format("`zkp r1cs check {}`", circuit.name);
  if (errors > 0) {
    return base::Error{
        base::ErrorCode::failed_precondition,
        fmt::format("{0} has a fault, so it gets no key. Repair it, or accept a harmless "
                    "finding in the file that `accepted` names",
                    circuit.name)};
  }
  if (is_thorough && warnings > 0) {
    return base::Error{
        base::ErrorCode::failed_precondition,
        fmt::format("{} has warnings, which --locked does not allow. Repair the circuit, or accept "
                    "harmless findings in the file that `accepted` names",
                    circuit.name)};
  }
  if (report->has_timed_out)
    return fmt::format("the time for its check has run out. Run {} with a --time-limit", command);
  if (others == 0) return std::string();
  return fmt::format("the check has {} open finding{}, which {} shows", others,
                     others == 1 ? "" : "s", command);
}

base::Result<std::string> write_key_for_development(const project::ProjectCircuit& circuit,
                                                    const cli::Environment& environment) {
  const std::filesystem::path& path = circuit.built.development_key;
  if (has_contributions(path)) {
    return base::Error{base::ErrorCode::conflict,
                       path.string() +
                           " has contributions, so no build replaces it. Move it out of "
                           "that folder, and name it as `key` in zkp.toml"};
  }
  ZKP_TRY(const auto r1cs, R1csFile::open(circuit.built.r1cs.string()));
  const auto& groth16 = prover::engine::system_named(r1cs.tools.curve(), statement::kGroth16);
  cli::ProgressLine progress(circuit.name);
  ZKP_TRY(const auto key, r1cs.tools.key_setup(groth16).ceremony()->make_development_key(
                              r1cs.bytes(), watched_job(environment, progress)));
  progress.end();
  ZKP_CHECK(base::write_file(path, key));
  say_about(circuit, "made a development key, which is only for tests");
  return std::string();
}

base::Result<std::string> write_verifier_files(const project::ProjectCircuit& circuit,
                                               std::span<const std::string> public_signals,
                                               bool allows_insecure) {
  const std::string path = circuit.key().string();
  ZKP_TRY(const auto zkey, UserFile::open(path, Kind::zkey));
  ZKP_TRY_FILE(const std::string json, path,
               prover::engine::system_of_key(zkey.bytes()).verification_key_json(zkey.bytes()));
  ZKP_TRY_FILE(const auto flaws, path,
               prover::engine::find_flaws(
                   tools::for_verdict({.zkey = zkey.bytes(), .verification_key_json = json})));
  tools::solidity::ContractOptions options = circuit.contract;
  options.signals = public_signals;
  ZKP_CHECK(write_text(circuit.built.verification_key,
                       prover::engine::marked_verification_key(json, flaws)));
  if (flaws.empty() || allows_insecure || circuit.own_key.empty()) {
    ZKP_CHECK(write_text(circuit.built.contract,
                         tools::solidity::contract_for(json, texts_of(flaws), options)));
  }
  return circuit.own_key.empty() ? std::string() : fmt::to_string(fmt::join(texts_of(flaws), ". "));
}

base::Result<std::string> write_types(const project::ProjectCircuit& circuit,
                                      std::span<const std::string> public_signals) {
  ZKP_TRY(const auto r1cs, R1csFile::open(circuit.built.r1cs.string()));
  ZKP_TRY(const auto sym, UserFile::open(circuit.built.sym, Kind::sym));
  const prover::circom::R1csHeader& header = r1cs.header;
  ZKP_TRY_FILE(const auto names, circuit.built.sym.string(),
               prover::circom::read_first_names(
                   sym.text(), std::size_t{header.public_count()} + header.private_input_count));
  const auto inputs = std::span(names).subspan(header.public_output_count);
  ZKP_CHECK(write_text(circuit.built.types,
                       project::typescript_for(circuit.name, inputs, public_signals)));
  return std::string();
}

}  // namespace zkp::apps
