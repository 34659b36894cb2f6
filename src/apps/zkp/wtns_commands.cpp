// zkp wtns calculate | debug | check | export json. Arguments are in the order of snarkjs.
#include <fmt/format.h>

#include "apps/zkp/commands.h"
#include "apps/zkp/r1cs_file.h"
#include "apps/zkp/streamed_output.h"
#include "apps/zkp/witness_explanation.h"
#include "apps/zkp/witness_files.h"
#include "cli/output/voice.h"
#include "prover/circuit/satisfaction.h"
#include "prover/explain/explain.h"
#include "prover/explain/fit.h"
#include "prover/formats/generic/sym.h"
#include "prover/formats/r1cs.h"
#include "prover/formats/wtns.h"

namespace zkp::apps {
namespace {

namespace explain = prover::explain;
namespace formats = prover::formats;

base::Status about_path(const std::string& path, base::Status status) {
  return status.ok() ? status : about_file(path, std::move(status).error());
}

struct CalculateArguments {
  WitnessFiles files;
  std::string witness = "witness.wtns";
};

void declare_calculation(CLI::App& command, CalculateArguments& arguments) {
  add_file_argument(command, "wasm", arguments.files.wasm, "Witness program (.wasm)");
  add_file_argument(command, "input", arguments.files.input, "Inputs (JSON), - for standard input");
  add_file_argument(command, "witness", arguments.witness, "Witness to write (.wtns)");
}

base::Status calculate(const CalculateArguments& arguments, const Environment& environment) {
  ZKP_TRY(auto out,
          OutputFiles::open({{arguments.witness, Kind::wtns, base::kPrivateFileMode}},
                            {arguments.files.wasm, arguments.files.input}, environment.stop));
  ZKP_TRY(const auto witness, calculate_witness(arguments.files, environment));
  return out.save({formats::write_wtns(witness).reveal()});
}

struct DebugArguments : CalculateArguments {
  std::string sym, r1cs;
  SourceArguments sources;
  bool is_dry_run = false;
  bool get = false, set = false, trigger = false;
};

// The circuit's symbols and constraints, for one run of `wtns debug`.
class Debugger {
 public:
  Debugger(const DebugArguments& arguments, const ProgramAndInputs& read, std::string_view sym)
      : arguments_(arguments), read_(read), sym_(sym) {}

  // Does nothing without --r1cs. Other symbols are accepted then, as long as nothing needs them.
  base::Status read_constraints() {
    if (arguments_.r1cs.empty()) return {};
    ZKP_CHECK(read_symbols());
    ZKP_TRY(const auto r1cs, open_r1cs(arguments_.r1cs));
    ZKP_TRY_FILE(system_, arguments_.r1cs, formats::read_r1cs(r1cs.bytes()));
    return about_path(arguments_.r1cs, explain::check_fit(*system_, read_.program.code().image()));
  }

  base::Result<prover::circuit::Witness> calculate(const Environment& environment) {
    ZKP_TRY_FILE(auto witness, arguments_.files.wasm,
                 prover::engine::calculate_witness(read_.program, read_.inputs,
                                                   engine_options(environment)));
    if (system_) {
      if (base::Status status = prover::circuit::check_satisfied(*system_, witness); !status.ok()) {
        base::Error error = std::move(status).error();
        error.message +=
            ". The program has accepted the inputs, so the files may be of different circuits";
        return about_file(arguments_.r1cs, std::move(error));
      }
    } else {
      const auto names = formats::read_wire_names(sym_, static_cast<std::uint32_t>(witness.size()));
      // Symbols of circom 0.5 can name too many wires, and still be those of the program.
      if (!names.ok() && !read_symbols().ok()) return about_file(arguments_.sym, names.error());
    }
    return witness;
  }

  base::Status show_cause(const Environment& environment, std::FILE* stream) {
    if (symbols_.empty()) ZKP_CHECK(read_symbols());
    ZKP_TRY(auto explanation,
            explain::explain_inputs(read_.program.code(), read_.inputs, symbols_,
                                    system_ ? &*system_ : nullptr, environment.stop));
    std::vector outputs{arguments_.sym, arguments_.files.wasm};
    if (system_) outputs.push_back(arguments_.r1cs);
    add_sources(explanation, symbols_, arguments_.sources, outputs);
    show_explanation(explanation, stream);
    return {};
  }

 private:
  base::Status read_symbols() {
    ZKP_TRY_FILE(symbols_, arguments_.sym, formats::read_symbols(sym_));
    return about_path(arguments_.sym, explain::fit_symbols(symbols_, read_.program.code().image()));
  }

  const DebugArguments& arguments_;
  const ProgramAndInputs& read_;
  std::string_view sym_;
  std::vector<formats::Symbol> symbols_;
  std::optional<prover::circuit::ConstraintSystem> system_;
};

// calculate() has all checks on already. Programs of circom 2 report no steps, to snarkjs neither.
base::Status debug_witness(DebugArguments arguments, const Environment& environment) {
  if (arguments.sym.empty()) arguments.sym = sym_beside(arguments.files.wasm);
  std::vector<Output> outputs;
  if (!arguments.is_dry_run)
    outputs.push_back({arguments.witness, Kind::wtns, base::kPrivateFileMode});
  std::vector inputs{arguments.files.wasm, arguments.files.input, arguments.sym};
  if (!arguments.r1cs.empty()) inputs.push_back(arguments.r1cs);
  ZKP_TRY(auto out, OutputFiles::open(outputs, inputs, environment.stop));
  ZKP_CHECK(check_sources(arguments.sources));
  ZKP_TRY(const auto sym, UserFile::open(arguments.sym, Kind::sym));
  if (arguments.get || arguments.set || arguments.trigger) {
    warn({"--get, --set and --trigger", "these options have no effect: use log() in the circuit"});
  }
  ZKP_TRY(const auto read, read_witness_files(arguments.files, &sym));
  Debugger debugger(arguments, read, sym.text());
  ZKP_CHECK(debugger.read_constraints());
  const auto witness = debugger.calculate(environment);
  if (witness.ok()) {
    return arguments.is_dry_run ? base::Status()
                                : out.save({formats::write_wtns(*witness).reveal()});
  }
  // A division by zero is a trap, whose code is `internal`.
  const base::ErrorCode code = witness.error().code;
  if (code == base::ErrorCode::failed_precondition || code == base::ErrorCode::internal) {
    const base::Status explained = debugger.show_cause(environment, out.messages());
    if (!explained.ok())
      warn({"no explanation", explained.error().message}, explained.error().reason);
  }
  return witness.error();
}

struct ExportWitnessArguments {
  std::string witness = "witness.wtns", json = "witness.json";
};

// The bytes that snarkjs writes, in pieces: the text can be several times as large as the witness.
base::Status write_witness_json(const prover::circuit::Witness& witness,
                                const base::Append& append) {
  constexpr std::size_t kPieceBytes = 64 << 10;
  base::GrowingSecret<std::uint8_t> piece;
  const auto add = [&](std::string_view text) { piece.append(base::as_bytes(text)); };
  add("[");
  for (std::size_t i = 0; i < witness.size(); ++i) {
    std::string digits = prover::field::Fr::from_standard(witness.reveal()[i]).to_decimal();
    add(i == 0 ? "\n \"" : ",\n \"");
    add(digits);
    add("\"");
    base::wipe(digits.data(), digits.size());
    if (piece.size() >= kPieceBytes) ZKP_CHECK(append(piece.take().reveal()));
  }
  add("\n]");
  return append(piece.reveal());
}

base::Status export_witness(const ExportWitnessArguments& arguments,
                            const Environment& environment) {
  ZKP_TRY(auto out, OutputFiles::open({{arguments.json, Kind::json, base::kPrivateFileMode}},
                                      {arguments.witness}, environment.stop));
  ZKP_TRY(const auto witness, read_witness_file(arguments.witness));
  return out.save_pieces(
      [&](std::size_t, const base::Append& append) { return write_witness_json(witness, append); });
}

struct CheckArguments {
  std::string r1cs = "circuit.r1cs", witness = "witness.wtns";
  std::string sym;
  SourceArguments sources;
};

void say_circuit_as_snarkjs(const prover::circuit::ConstraintSystem& system) {
  constexpr const char* kRule = "----------------------------";
  say_as_snarkjs(
      stdout, {"WITNESS CHECKING STARTED", "> Reading r1cs file", "> Reading witness file", kRule,
               "  WITNESS CHECK", "  Curve:          bn128",
               fmt::format("  Vars (wires):   {}", system.wire_count),
               fmt::format("  Outputs:        {}", system.public_output_count),
               fmt::format("  Public Inputs:  {}", system.public_input_count),
               fmt::format("  Private Inputs: {}", system.private_input_count),
               fmt::format("  Labels:         {}", system.label_count),
               fmt::format("  Constraints:    {}", system.constraint_count()),
               "  Custom Gates:   false", kRule, "> Checking witness correctness"});
}

base::Status check(const CheckArguments& arguments, const Environment& /*environment*/) {
  ZKP_TRY(const auto r1cs, open_r1cs(arguments.r1cs));
  ZKP_TRY_FILE(const auto system, arguments.r1cs, formats::read_r1cs(r1cs.bytes()));
  std::optional<UserFile> sym;
  std::vector<formats::Symbol> symbols;
  if (!arguments.sym.empty()) {
    ZKP_CHECK(check_sources(arguments.sources));
    ZKP_TRY(sym, UserFile::open(arguments.sym, Kind::sym));
    ZKP_TRY_FILE(symbols, arguments.sym, formats::read_symbols(sym->text()));
    ZKP_CHECK(about_path(arguments.sym, explain::fit_symbols(symbols, system)));
  }
  ZKP_TRY(const auto witness, read_witness_file(arguments.witness));
  const auto found = prover::circuit::find_unsatisfied(system, witness);
  say_circuit_as_snarkjs(system);
  if (!found.ok()) {
    say_as_snarkjs(stdout, {"WITNESS IS NOT CORRECT", "WITNESS CHECKING FINISHED UNSUCCESSFULLY"},
                   EntryLevel::warn);
    base::Error error = found.error();
    if (witness.size() > system.wire_count && system.label_count == system.wire_count) {
      error.message += ". With ZoKrates, remove the private inputs that the program does not use";
    }
    return about_file(arguments.witness, std::move(error));
  }
  const auto& broken = *found;
  if (broken) {
    say_as_snarkjs(stdout,
                   {fmt::format("··· aborting checking process at constraint {}", *broken),
                    "WITNESS IS NOT CORRECT", "WITNESS CHECKING FINISHED UNSUCCESSFULLY"},
                   EntryLevel::warn);
    if (sym) {
      explain::Explanation explanation = explain::explain_witness(witness, symbols, system);
      add_sources(explanation, symbols, arguments.sources, {arguments.sym, arguments.r1cs});
      show_explanation(explanation, stdout);
    }
    return about_file(arguments.witness, prover::circuit::unsatisfied(system, *broken));
  }
  say_as_zkp(stdout, {fmt::format("OK: the witness satisfies all {} constraints",
                                  system.constraint_count())});
  say_as_snarkjs(stdout, {"WITNESS IS CORRECT", "WITNESS CHECKING FINISHED SUCCESSFULLY"});
  return {};
}

}  // namespace

void add_wtns_commands(CLI::App& app, Chosen& chosen) {
  CLI::App* group = add_command_group(app, "wtns", "Witnesses (.wtns)");
  add_command<CalculateArguments>(
      *group, chosen, "calculate",
      "Calculate a witness with circom's program; the circuit's log() output goes to standard "
      "error",
      declare_calculation, calculate);
  add_command<DebugArguments>(
      *group, chosen, "debug",
      "The same, and explain a failure with the names and values of signals, also private ones",
      [](CLI::App& command, DebugArguments& arguments) {
        declare_calculation(command, arguments);
        add_file_argument(command, "sym", arguments.sym,
                          "Symbols (default: NAME.sym beside `wasm` or its folder)");
        command
            .add_option("--r1cs", arguments.r1cs,
                        "Also check the constraints, and show the one that fails")
            ->type_name("FILE");
        declare_sources(command, arguments.sources);
        command.add_flag("--dry-run", arguments.is_dry_run, "Write no witness");
        constexpr const char* kNoEffect = "No effect, as in snarkjs with programs of circom 2";
        command.add_flag("-g,--get", arguments.get, kNoEffect);
        command.add_flag("-s,--set", arguments.set, kNoEffect);
        command.add_flag("-t,--trigger", arguments.trigger, kNoEffect);
      },
      debug_witness);
  add_command<CheckArguments>(
      *group, chosen, "check",
      "Check that a witness satisfies a constraint system; exit status 0 if it does",
      [](CLI::App& command, CheckArguments& arguments) {
        add_file_argument(command, "r1cs", arguments.r1cs, "Constraint system (.r1cs)");
        add_file_argument(command, "witness", arguments.witness, "Witness (.wtns)");
        command
            .add_option("--sym", arguments.sym,
                        "Symbols: explain a failure with the names and values of signals, also "
                        "private ones")
            ->type_name("FILE");
        declare_sources(command, arguments.sources);
      },
      check);
  add_command<ExportWitnessArguments>(
      *add_command_group(*group, "export", "Export a witness"), chosen, "json",
      "All values, also the private ones, as a list of decimal numbers",
      [](CLI::App& command, ExportWitnessArguments& arguments) {
        add_file_argument(command, "witness", arguments.witness, "Witness (.wtns)");
        add_file_argument(command, "out", arguments.json, "JSON file to write");
      },
      export_witness);
}

}  // namespace zkp::apps
