// The command `zkp r1cs check`, which looks for faults in a circuit.
#include <set>

#include <fmt/format.h>

#include "apps/zkp/project/build_steps.h"
#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/check_output.h"
#include "apps/zkp/shared/circuit_check.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/witness_files.h"
#include "apps/zkp/shared/witness_sources.h"
#include "base/os/folder.h"

namespace zkp::apps {
namespace {

using tools::check::CircuitFinding;

struct CircuitCheckArguments {
  FilesToCheck files{.r1cs = "circuit.r1cs"};
  SourceArguments sources;
  std::string folder, sarif;
  unsigned time_limit_s = tools::check::kDefaultTimeLimit.count();
  bool is_strict = false;
};

void declare_circuit_check(CLI::App& command, CircuitCheckArguments& arguments) {
  FilesToCheck& files = arguments.files;
  cli::add_file_argument(command, "r1cs", files.r1cs, "Constraint system (.r1cs)");
  command
      .add_option("--inputs", files.inputs,
                  "Inputs (JSON) from which the search starts; can be repeated")
      ->allow_extra_args(false);
  command.add_option("--sym", files.sym, "Symbols (default: NAME.sym beside `r1cs`)");
  command.add_option("--wasm", files.wasm,
                     "Witness program (default: NAME_js/NAME.wasm or NAME.wasm beside `r1cs`)");
  command
      .add_option("--output", arguments.folder,
                  "Write the witnesses of the findings into this folder")
      ->type_name("FOLDER")
      ->check(cli::refuse_empty);
  command.add_option("--sarif", arguments.sarif, "Write the findings for code review, in SARIF")
      ->type_name("FILE")
      ->check(cli::refuse_empty);
  add_accepted_option(command, files.accepted);
  command.add_flag("--strict", arguments.is_strict,
                   "Also fail because of a warning or an undecided output");
  command
      .add_option("--time-limit", arguments.time_limit_s,
                  "Stop after this time, and leave the rest undecided")
      ->type_name("SECONDS")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  add_reduce_inputs_option(command, files.reduce_inputs);
  declare_sources(command, arguments.sources);
}

constexpr std::string_view kEvidencePrefix = "finding-";

void remove_earlier_evidence(const std::string& folder, const ShownCheck& shown) {
  std::set<std::filesystem::path> new_files;
  for (const ShownFinding& finding : shown.findings)
    new_files.insert(finding.witness_files.begin(), finding.witness_files.end());
  std::error_code error, ignored;
  for (std::filesystem::directory_iterator file(folder, error), end; !error && file != end;
       file.increment(error)) {
    if (file->path().filename().string().starts_with(kEvidencePrefix) &&
        file->path().extension() == ".wtns" && !new_files.contains(file->path()))
      std::filesystem::remove(file->path(), ignored);
  }
}

// The witnesses of a pair are NAME-a.wtns and NAME-b.wtns.
base::Status save_witnesses(const CircuitCheckArguments& arguments, std::size_t number,
                            ShownFinding& shown, const tools::WitnessTools& tools,
                            const cli::Environment& environment) {
  const auto& witnesses = shown.finding.witnesses;
  for (std::size_t first = 0; first < witnesses.size(); first += 2) {
    const std::string name = fmt::format("{}{}-{}{}", kEvidencePrefix, number, shown.finding.kind,
                                         first == 0 ? "" : fmt::format("-{}", first / 2 + 1));
    std::vector<cli::Output> outputs;
    for (const char* ending :
         witnesses.size() == 1 ? std::vector{".wtns"} : std::vector{"-a.wtns", "-b.wtns"}) {
      shown.witness_files.push_back(
          (std::filesystem::path(arguments.folder) / (name + ending)).string());
      outputs.push_back({shown.witness_files.back(), Kind::wtns, base::kPrivateFileMode});
    }
    ZKP_TRY(auto out, cli::OutputFiles::open(outputs, {}, environment.stop));
    ZKP_CHECK(out.save_pieces([&](std::size_t index, const base::Append& append) {
      return tools.write_wtns(witnesses[first + index], append);
    }));
  }
  return {};
}

// Returns why the circuit fails the check, or an empty text if it passes.
base::Result<std::string> check_and_show(CircuitCheckArguments arguments,
                                         const cli::Environment& environment) {
  FilesToCheck& files = arguments.files;
  ZKP_TRY(const auto circuit, build_if_named(files.r1cs, Needed::constraints, environment));
  if (circuit) {
    files.r1cs = circuit->built.r1cs.string();
    files.examples = example_inputs_of(*circuit);
    if (files.accepted.empty()) files.accepted = circuit->accepted.string();
    arguments.sources = sources_of(*circuit);
  }
  files.options.time_limit = std::chrono::seconds(arguments.time_limit_s);
  std::vector<std::string> read = files.inputs;
  for (const std::string& path : {files.r1cs, files.sym, files.wasm, files.accepted}) {
    if (!path.empty()) read.push_back(path);
  }
  std::vector<cli::Output> outputs;
  if (!arguments.sarif.empty()) outputs.push_back({arguments.sarif, Kind::json});
  ZKP_TRY(auto sarif, cli::OutputFiles::open(outputs, read, environment.stop));
  ZKP_CHECK(check_sources(arguments.sources));
  ZKP_TRY(const auto r1cs, R1csFile::open(files.r1cs));
  if (!arguments.folder.empty()) ZKP_CHECK(base::make_folder(arguments.folder));
  cli::ProgressLine progress("check");
  ZKP_TRY(const auto report,
          check_circuit(files, r1cs.bytes(), watched_job(environment, progress)));
  progress.end();

  ShownCheck shown{files.r1cs, report, {}};
  const auto sources = report.findings.empty()
                           ? std::vector<tools::explain::SourceFile>()
                           : source_finder(arguments.sources, {files.r1cs})("", 0);
  for (const CircuitFinding& finding : report.findings) {
    const bool fails = !finding.is_accepted() &&
                       (arguments.is_strict || finding.severity == CircuitFinding::Severity::error);
    shown.findings.push_back({finding, place_of(finding, sources), {}, fails});
    if (arguments.folder.empty()) continue;
    ZKP_CHECK(save_witnesses(arguments, shown.findings.size(), shown.findings.back(),
                             r1cs.tools.witnesses(), environment));
  }
  if (!arguments.folder.empty()) remove_earlier_evidence(arguments.folder, shown);
  for (const std::string& id : report.stale_ids)
    cli::warn({files.accepted, "no finding has the id " + id});
  if (!outputs.empty()) {
    const std::string text =
        sarif_of(shown).dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
    ZKP_CHECK(sarif.save({base::as_bytes(text)}));
  }
  const auto failures =
      static_cast<std::size_t>(std::ranges::count(shown.findings, true, &ShownFinding::fails));
  const bool is_incomplete = arguments.is_strict && report.has_timed_out;
  if (cli::has_report()) {
    cli::report("passed", failures == 0 && !is_incomplete);
    report_check(shown);
  } else if (sarif.messages() == stdout) {
    print_check(shown);
  }
  std::fflush(stdout);
  if (failures > 0) {
    return fmt::format(
        "the check has failed because of {} finding{}. Repair the circuit, or accept a harmless "
        "finding with --accepted",
        failures, failures == 1 ? "" : "s");
  }
  return std::string(
      is_incomplete ? "the time ran out, which --strict does not allow. Raise --time-limit" : "");
}

}  // namespace

void add_circuit_check_command(CLI::App& r1cs, cli::Chosen& chosen) {
  cli::add_command<CircuitCheckArguments>(
      r1cs, chosen, "check",
      "Look for missing constraints; exit status 1 if a fault is proved, and 2 if the check cannot "
      "run",
      declare_circuit_check,
      [&chosen](const CircuitCheckArguments& arguments,
                const cli::Environment& environment) -> base::Status {
        const auto failure = check_and_show(arguments, environment);
        chosen.status_of = [status = failure.ok() && !failure->empty() ? 1 : 2](
                               const base::Error&) { return status; };
        if (!failure.ok()) return failure.error();
        if (failure->empty()) return {};
        return about_file(arguments.files.r1cs, {base::ErrorCode::failed_precondition, *failure});
      });
}

}  // namespace zkp::apps
