#include "apps/zkp/shared/circuit_check.h"

#include <fmt/format.h>

#include "apps/zkp/shared/witness_files.h"
#include "base/os/file.h"
#include "prover/tools/accepted_findings.h"

namespace zkp::apps {
namespace {

using Level = tools::check::CircuitFinding::Severity;

// Returns the file that the user has given, or else the first of the usual ones that exists.
std::string given_or_found(const std::string& given, std::initializer_list<std::string> usual) {
  if (!given.empty()) return given;
  const auto* found = std::ranges::find_if(
      usual, [](const std::string& path) { return base::File::open(path).ok(); });
  return found == usual.end() ? "" : *found;
}

base::Result<tools::check::CircuitReport> check_with(const FilesToCheck& files, base::ByteView r1cs,
                                                     const prover::Job& job) {
  const tools::CurveTools& tools = tools_of_file(r1cs);
  tools::check::CheckedCircuit circuit{.r1cs = r1cs, .options = files.options};
  if (!files.accepted.empty()) {
    ZKP_TRY(const auto file, UserFile::open_json(files.accepted, base::Subject::none));
    ZKP_TRY_FILE(circuit.accepted, files.accepted, tools::check::read_accepted(file.text()));
  }
  std::optional<UserFile> sym, wasm;
  if (!files.sym.empty()) {
    ZKP_TRY(sym, about(base::Subject::sym, UserFile::open(files.sym, Kind::sym)));
    circuit.sym = sym->text();
  }
  std::unique_ptr<const prover::engine::WitnessProgram> program;
  if (!files.wasm.empty()) {
    ZKP_TRY(wasm, about(base::Subject::wasm, UserFile::open(files.wasm, Kind::wasm)));
    ZKP_TRY_FILE(program, files.wasm, about(base::Subject::wasm, read_program(*wasm)));
    circuit.program = program.get();
    circuit.is_program_older = is_clearly_older(files.wasm, files.r1cs);
  }
  std::vector<tools::check::GivenInputs> inputs;
  for (const std::string& path : files.inputs) {
    ZKP_TRY(const auto file, UserFile::open_json(path, base::Subject::inputs));
    ZKP_TRY(auto values, read_input_file(tools.curve(), file, path, files.reduce_inputs));
    inputs.push_back({path, std::move(values)});
  }
  for (const std::string& json : program ? files.examples : std::vector<std::string>()) {
    auto values = tools.curve().read_inputs(json, {});
    if (values.ok() && program->calculate(*values, {.stop = job.stop}).ok())
      inputs.push_back({"the inputs of a test", *std::move(values)});
  }
  circuit.inputs = inputs;
  return about_inputs({{base::Subject::r1cs, files.r1cs},
                       {base::Subject::sym, files.sym},
                       {base::Subject::wasm, files.wasm}},
                      tools.check_circuit(circuit, job));
}

std::string with_advice(const tools::check::CircuitFinding& finding) {
  return finding.message + " " + finding.advice;
}

}  // namespace

std::string find_wasm_file(const std::string& r1cs) {
  const std::filesystem::path beside(with_extension(r1cs, "wasm"));
  const auto in_folder =
      beside.parent_path() / (beside.stem().string() + "_js") / beside.filename();
  return given_or_found("", {in_folder.string(), beside.string()});
}

bool is_clearly_older(const std::string& path, const std::string& other) {
  std::error_code error;
  return std::filesystem::last_write_time(path, error) + std::chrono::seconds(2) <
         std::filesystem::last_write_time(other, error);
}

void add_accepted_option(CLI::App& command, std::string& path) {
  command
      .add_option("--accepted", path,
                  "Findings of `zkp r1cs check` that you accept, each with its reason (JSON)")
      ->type_name("FILE")
      ->check(cli::refuse_empty);
}

base::Result<tools::check::CircuitReport> check_circuit(const FilesToCheck& given,
                                                        base::ByteView r1cs,
                                                        const prover::Job& job) {
  FilesToCheck files = given;
  files.sym = given_or_found(given.sym, {with_extension(given.r1cs, "sym")});
  if (!given.options.is_quick && given.wasm.empty()) files.wasm = find_wasm_file(given.r1cs);
  if (files.wasm.empty() && !files.inputs.empty()) {
    return base::Error{
        base::ErrorCode::invalid_argument,
        fmt::format("--inputs needs the witness program, and there is none beside {}: add --wasm",
                    given.r1cs),
        base::Reason::wrong_arguments};
  }
  while (true) {
    auto report = check_with(files, r1cs, job);
    if (report.ok()) return report;
    const base::Error& error = report.error();
    const bool lacks_names =
        error.subject == base::Subject::sym && given.sym.empty() && !files.sym.empty();
    const bool lacks_program = error.subject == base::Subject::wasm && given.wasm.empty() &&
                               !files.wasm.empty() && files.inputs.empty();
    if (!lacks_names && !lacks_program) return report;
    if (!given.options.is_quick)
      cli::warn({"the check goes on without a file", error.message}, error.reason);
    (lacks_names ? files.sym : files.wasm).clear();
  }
}

base::Status audit_circuit(const FilesToCheck& files, base::ByteView r1cs, const prover::Job& job,
                           tools::audit::Report& report) {
  const auto found = check_circuit(files, r1cs, job);
  if (!found.ok()) {
    if (found.error().code != base::ErrorCode::resource_exhausted) return found.error();
    report.not_checked.push_back("Whether the circuit has faults. " + found.error().message);
    return {};
  }
  const tools::audit::AuditedFile file{files.r1cs, {}};
  // The audit has findings of its own for public signals that are in no constraint.
  const auto repeats = [&](const tools::check::CircuitFinding& finding) {
    const auto is_own = [](const auto& other) {
      return other.kind == "unused_output" || other.kind == "unused_signal";
    };
    return finding.is_unused_public_signal && std::ranges::any_of(report.findings, is_own);
  };
  for (const tools::check::CircuitFinding& finding : found->findings) {
    const std::string text =
        fmt::format("{} `zkp r1cs check` shows more about {}", with_advice(finding), finding.id);
    if (finding.is_accepted()) {
      report.findings.push_back(
          {tools::audit::Severity::note, finding.kind, file.name,
           fmt::format("{} is accepted: {}", finding.id, finding.accepted_because)});
    } else if (finding.severity == Level::undecided) {
      report.not_checked.push_back("Whether an output has only one value. " + with_advice(finding));
    } else if (finding.severity == Level::warning) {
      if (!repeats(finding)) report.warning(finding.kind, file, text);
    } else if (!repeats(finding)) {
      report.error(finding.kind, file, text);
    }
  }
  const auto proved = std::ranges::count(found->outputs, tools::check::Verdict::proved_unique,
                                         &tools::check::OutputVerdict::verdict);
  if (proved > 0) {
    report.checked.push_back(fmt::format("The inputs of {} determine {} of its {} outputs.",
                                         files.r1cs, proved, found->outputs.size()));
  }
  if (found->has_timed_out)
    report.warning(
        "incomplete", file,
        "the time for the check of the circuit ran out. Run `zkp r1cs check --time-limit SECONDS`");
  return {};
}

void warn_of_circuit(const std::string& path, const R1csFile& r1cs,
                     const cli::Environment& environment) {
  // The key is right for its constraints, and an optimiser can free an output of a sound circuit, so
  // none of this is an error.
  const auto unused = r1cs.tools.find_unused_outputs(r1cs.bytes());
  if (unused.ok() && !unused->empty()) return cli::warn({path, *unused});
  constexpr std::uint32_t kMaxConstraints = 1 << 16;
  if (r1cs.header.constraint_count > kMaxConstraints) return;
  const auto found = check_circuit(
      {.r1cs = path, .options = {.time_limit = std::chrono::seconds(1), .is_quick = true}},
      r1cs.bytes(), logging_job(environment));
  if (!found.ok()) return;
  for (const tools::check::CircuitFinding& finding : found->findings) {
    if (finding.severity == Level::error)
      cli::warn({path, finding.message + " `zkp r1cs check` shows the witnesses"});
  }
  const auto warning =
      std::ranges::find(found->findings, Level::warning, &tools::check::CircuitFinding::severity);
  if (warning != found->findings.end())
    cli::warn({path, warning->message + " `zkp r1cs check` shows all warnings"});
}

}  // namespace zkp::apps
