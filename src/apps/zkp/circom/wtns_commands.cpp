// The commands `zkp wtns calculate`, `debug`, `check` and `export json`. Their arguments are in
// snarkjs' order.
#include <fmt/format.h>

#include "apps/zkp/project/build_steps.h"
#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/timing.h"
#include "apps/zkp/shared/witness_files.h"
#include "apps/zkp/shared/witness_sources.h"
#include "base/os/proof_memory.h"

namespace zkp::apps {
namespace {

namespace circom = prover::circom;

// Prints the explanation, or puts it into the report of --json. Under the name `snarkjs`, it goes
// to standard error, because scripts read standard output. It then has no values, because snarkjs
// prints none, and such scripts keep logs.
void show_explanation(const tools::ExplanationTexts& explanation, std::FILE* stream) {
  if (cli::has_report()) return cli::report("explanation", explanation.json);
  const bool is_snarkjs = cli::snarkjs_voice() != nullptr;
  if (is_snarkjs) stream = stderr;
  std::fflush(stdout);
  std::fputs(((is_snarkjs ? explanation.text_without_values : explanation.text) + "\n\n").c_str(),
             stream);
  std::fflush(stream);
}

struct CalculateArguments {
  WitnessFiles files;
  Timing timing = Timing::uniform;
  std::string witness = "witness.wtns";
};

void declare_calculation(CLI::App& command, CalculateArguments& arguments) {
  cli::add_file_argument(command, "wasm", arguments.files.wasm, "Witness program (.wasm)");
  cli::add_file_argument(command, "input", arguments.files.input,
                         "Inputs (JSON), - for standard input");
  cli::add_file_argument(command, "witness", arguments.witness, "Witness to write (.wtns)");
  add_reduce_inputs_option(command, arguments.files.reduce_inputs);
}

base::Status save_witness(cli::OutputFiles& out, const prover::engine::WitnessProgram& program,
                          const circom::Witness& witness) {
  return out.save_pieces([&](std::size_t /*file*/, const base::Append& append) {
    return tools_of(program.curve()).witnesses().write_wtns(witness, append);
  });
}

base::Status calculate(CalculateArguments arguments, const cli::Environment& environment) {
  ZKP_CHECK(resolve_name(arguments.files.wasm, &project::BuiltFiles::wasm, environment));
  base::keep_memory_for_one_proof();
  ZKP_TRY(auto out,
          cli::OutputFiles::open({{arguments.witness, Kind::wtns, base::kPrivateFileMode}},
                                 {arguments.files.wasm, arguments.files.input}, environment.stop));
  ZKP_TRY(const auto read, read_witness_files(arguments.files));
  ZKP_CHECK(make_uniform_or_warn(*read.program, read.wasm.bytes(), arguments.files.wasm,
                                 arguments.timing, environment.stop));
  const auto witness = calculate_witness(read, arguments.files, environment, arguments.timing);
  if (!witness.ok()) return with_advice_to_debug(witness.error(), read.program->mode());
  if (read.program->mode() == prover::engine::WitnessProgram::Mode::graph) {
    cli::warn({arguments.files.wasm,
               "a witness graph checks nothing. A proof or `zkp wtns check` finds a broken "
               "constraint, but only the .wasm runs the circuit's assert()"});
  }
  return save_witness(out, *read.program, *witness);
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
      : arguments_(arguments),
        read_(read),
        tools_(tools_of(read.program->curve()).witnesses()),
        sym_(sym) {}

  // Reads and checks the .sym and the .r1cs. Without --r1cs, the .sym is checked only when needed.
  base::Status read_constraints() {
    if (arguments_.r1cs.empty() && is_graph()) {
      return about_file(arguments_.files.wasm,
                        {base::ErrorCode::invalid_argument,
                         "a witness graph checks no assertions: add --r1cs, or use the .wasm",
                         base::Reason::wrong_arguments});
    }
    if (arguments_.r1cs.empty()) return {};
    ZKP_CHECK(read_symbols());
    ZKP_TRY(const auto r1cs, R1csFile::open(arguments_.r1cs));
    ZKP_TRY_FILE(system_, arguments_.r1cs, tools_.read_constraints(r1cs.bytes()));
    return about_file(arguments_.r1cs, system_->check_fit(*read_.program));
  }

  base::Result<circom::Witness> calculate(const cli::Environment& environment) {
    ZKP_TRY(auto witness, calculate_witness(read_, arguments_.files, environment, Timing::fastest));
    if (system_) {
      if (const auto broken = system_->find_unsatisfied(witness); !broken.ok() || *broken) {
        base::Error error = broken.ok() ? system_->unsatisfied(**broken) : broken.error();
        if (!is_graph()) {
          error.message +=
              ". The program has accepted the inputs, so the files may be of different circuits";
        }
        return about_file(arguments_.r1cs, std::move(error));
      }
    } else {
      const auto names = circom::read_wire_names(sym_, static_cast<std::uint32_t>(witness.size()));
      // Symbols of circom 0.5 can name too many wires, and still belong to the program.
      if (!names.ok() && !read_symbols().ok()) return about_file(arguments_.sym, names.error());
    }
    return witness;
  }

  base::Status show_cause(const cli::Environment& environment, std::FILE* stream) {
    if (symbols_.empty()) ZKP_CHECK(read_symbols());
    std::vector outputs{arguments_.sym, arguments_.files.wasm};
    if (system_) outputs.push_back(arguments_.r1cs);
    ZKP_TRY(const auto explanation,
            tools_.explain(*read_.program, read_.inputs, symbols_, system_.get(),
                           source_finder(arguments_.sources, outputs), environment.stop));
    show_explanation(explanation, stream);
    return {};
  }

 private:
  [[nodiscard]] bool is_graph() const {
    return read_.program->mode() == prover::engine::WitnessProgram::Mode::graph;
  }
  base::Status read_symbols() {
    ZKP_TRY_FILE(symbols_, arguments_.sym, circom::read_symbols(sym_));
    return about_file(arguments_.sym, tools_.fit_symbols(symbols_, *read_.program));
  }

  const DebugArguments& arguments_;
  const ProgramAndInputs& read_;
  const tools::WitnessTools& tools_;
  std::string_view sym_;
  std::vector<circom::Symbol> symbols_;
  std::unique_ptr<const tools::Constraints> system_;
};

// Implements `wtns debug`. Every calculation makes the checks that snarkjs makes only here.
// Programs of circom 2 cannot be traced, so --get, --set and --trigger have no effect.
base::Status debug_witness(DebugArguments arguments, const cli::Environment& environment) {
  ZKP_TRY(const auto circuit,
          build_if_named(arguments.files.wasm, Needed::constraints, environment));
  if (circuit) {
    arguments.files.wasm = circuit->built.wasm.string();
    arguments.r1cs = circuit->built.r1cs.string();
    arguments.sources = sources_of(*circuit);
  }
  if (arguments.sym.empty()) arguments.sym = find_sym_file(arguments.files.wasm);
  std::vector<cli::Output> outputs;
  if (!arguments.is_dry_run)
    outputs.push_back({arguments.witness, Kind::wtns, base::kPrivateFileMode});
  std::vector inputs{arguments.files.wasm, arguments.files.input, arguments.sym};
  if (!arguments.r1cs.empty()) inputs.push_back(arguments.r1cs);
  ZKP_TRY(auto out, cli::OutputFiles::open(outputs, inputs, environment.stop));
  ZKP_CHECK(check_sources(arguments.sources));
  ZKP_TRY(const auto sym, UserFile::open(arguments.sym, Kind::sym));
  if (arguments.get || arguments.set || arguments.trigger) {
    cli::warn(
        {"--get, --set and --trigger", "these options have no effect: use log() in the circuit"});
  }
  ZKP_TRY(const auto read, read_witness_files(arguments.files, &sym));
  Debugger debugger(arguments, read, sym.text());
  ZKP_CHECK(debugger.read_constraints());
  const auto witness = debugger.calculate(environment);
  if (witness.ok()) {
    return arguments.is_dry_run ? base::Status() : save_witness(out, *read.program, *witness);
  }
  // A division by zero is a trap, whose code is `internal`.
  const base::ErrorCode code = witness.error().code;
  if (code == base::ErrorCode::failed_precondition || code == base::ErrorCode::internal) {
    const base::Status explained = debugger.show_cause(environment, out.messages());
    if (!explained.ok())
      cli::warn({"no explanation", explained.error().message}, explained.error().reason);
  }
  return witness.error();
}

struct ExportWitnessArguments {
  std::string witness = "witness.wtns", json = "witness.json";
};

base::Status export_witness(const ExportWitnessArguments& arguments,
                            const cli::Environment& environment) {
  ZKP_TRY(auto out, cli::OutputFiles::open({{arguments.json, Kind::json, base::kPrivateFileMode}},
                                           {arguments.witness}, environment.stop));
  ZKP_TRY(auto wtns, UserFile::open(arguments.witness, Kind::wtns));
  const tools::CurveTools& tools = tools_of_file(wtns.bytes());
  const auto witness =
      about_file(arguments.witness, tools.witnesses().read_of_any_prime(wtns.bytes()));
  wtns.close();
  if (!witness.ok()) return witness.error();
  return save_with(out, [&](const base::Append& append) {
    return tools.witnesses().export_json(*witness, append);
  });
}

struct CheckArguments {
  std::string r1cs = "circuit.r1cs", witness = "witness.wtns";
  std::string sym;
  SourceArguments sources;
};

void say_circuit_as_snarkjs(const circom::R1csHeader& system, const prover::engine::Curve& curve) {
  constexpr const char* kRule = "----------------------------";
  cli::say_as_snarkjs(
      stdout, {"WITNESS CHECKING STARTED", "> Reading r1cs file", "> Reading witness file", kRule,
               "  WITNESS CHECK", fmt::format("  Curve:          {}", curve.name()),
               fmt::format("  Vars (wires):   {}", system.wire_count),
               fmt::format("  Outputs:        {}", system.public_output_count),
               fmt::format("  Public Inputs:  {}", system.public_input_count),
               fmt::format("  Private Inputs: {}", system.private_input_count),
               fmt::format("  Labels:         {}", system.label_count),
               fmt::format("  Constraints:    {}", system.constraint_count),
               "  Custom Gates:   false", kRule, "> Checking witness correctness"});
}

base::Status check(CheckArguments arguments, const cli::Environment& environment) {
  ZKP_TRY(const auto circuit, build_if_named(arguments.r1cs, Needed::constraints, environment));
  if (circuit) {
    arguments.r1cs = circuit->built.r1cs.string();
    arguments.sources = sources_of(*circuit);
  }
  if (circuit && arguments.sym == circuit->name) arguments.sym = circuit->built.sym.string();
  ZKP_TRY(const auto r1cs, R1csFile::open(arguments.r1cs));
  const circom::R1csHeader& system = r1cs.header;
  ZKP_TRY_FILE(const auto constraints, arguments.r1cs,
               r1cs.tools.witnesses().read_constraints(r1cs.bytes()));
  std::optional<UserFile> sym;
  std::vector<circom::Symbol> symbols;
  if (!arguments.sym.empty()) {
    ZKP_CHECK(check_sources(arguments.sources));
    ZKP_TRY(sym, UserFile::open(arguments.sym, Kind::sym));
    ZKP_TRY_FILE(symbols, arguments.sym, circom::read_symbols(sym->text()));
    ZKP_CHECK(about_file(arguments.sym, constraints->fit_symbols(symbols)));
  }
  const prover::engine::Curve& curve = r1cs.tools.curve();
  ZKP_TRY(auto wtns, UserFile::open(arguments.witness, Kind::wtns));
  ZKP_TRY(const auto witness,
          read_witness_file(curve, wtns, arguments.witness, system.public_count()));
  const auto found = constraints->find_unsatisfied(witness);
  say_circuit_as_snarkjs(system, curve);
  if (!found.ok()) {
    cli::say_as_snarkjs(stdout,
                        {"WITNESS IS NOT CORRECT", "WITNESS CHECKING FINISHED UNSUCCESSFULLY"},
                        cli::EntryLevel::warn);
    base::Error error = found.error();
    if (witness.size() > system.wire_count && system.label_count == system.wire_count) {
      error.message += ". With ZoKrates, remove the private inputs that the program does not use";
    }
    if (error.reason == base::Reason::mismatch)
      error.message += fmt::format(". {}", circom::kOtherCompilation);
    return about_file(arguments.witness, std::move(error));
  }
  const auto& broken = *found;
  if (broken) {
    cli::say_as_snarkjs(stdout,
                        {fmt::format("··· aborting checking process at constraint {}", *broken),
                         "WITNESS IS NOT CORRECT", "WITNESS CHECKING FINISHED UNSUCCESSFULLY"},
                        cli::EntryLevel::warn);
    if (sym) {
      const auto sources = source_finder(arguments.sources, {arguments.sym, arguments.r1cs});
      show_explanation(constraints->explain(witness, symbols, sources), stdout);
    }
    return about_file(arguments.witness, constraints->unsatisfied(*broken));
  }
  cli::say_as_zkp(stdout, {fmt::format("OK: the witness satisfies all {} constraints",
                                       system.constraint_count)});
  cli::say_as_snarkjs(stdout, {"WITNESS IS CORRECT", "WITNESS CHECKING FINISHED SUCCESSFULLY"});
  return {};
}

}  // namespace

void add_wtns_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* group = cli::add_command_group(app, "wtns", "Witnesses (.wtns)");
  cli::add_command<CalculateArguments>(
      *group, chosen, "calculate",
      "Calculate a witness with circom's program; the circuit's log() output goes to standard "
      "error",
      [](CLI::App& command, CalculateArguments& arguments) {
        declare_calculation(command, arguments);
        cli::add_timing_option(command, arguments.timing);
      },
      calculate);
  cli::add_command<DebugArguments>(
      *group, chosen, "debug",
      "Calculate a witness; explain a failure with signals, also private ones",
      [](CLI::App& command, DebugArguments& arguments) {
        declare_calculation(command, arguments);
        cli::add_file_argument(command, "sym", arguments.sym,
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
  cli::add_command<CheckArguments>(
      *group, chosen, "check",
      "Check that a witness satisfies a constraint system; exit status 0 if it does",
      [](CLI::App& command, CheckArguments& arguments) {
        cli::add_file_argument(command, "r1cs", arguments.r1cs, "Constraint system (.r1cs)");
        cli::add_file_argument(command, "witness", arguments.witness, "Witness (.wtns)");
        command
            .add_option("--sym", arguments.sym,
                        "Symbols: explain a failure with the names and values of signals, also "
                        "private ones")
            ->type_name("FILE");
        declare_sources(command, arguments.sources);
      },
      check);
  add_signal_commands(*group, chosen);
  cli::add_command<ExportWitnessArguments>(
      *cli::add_command_group(*group, "export", "Export a witness"), chosen, "json",
      "Write all values of a witness, also the private ones, as JSON",
      [](CLI::App& command, ExportWitnessArguments& arguments) {
        cli::add_file_argument(command, "witness", arguments.witness, "Witness (.wtns)");
        cli::add_file_argument(command, "out", arguments.json, "JSON file to write");
      },
      export_witness);
}

}  // namespace zkp::apps
