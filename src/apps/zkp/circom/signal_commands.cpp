// The commands `zkp wtns get` and `set`.
#include <set>

#include <fmt/format.h>

#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/circuit_check.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/named_signals.h"
#include "apps/zkp/shared/witness_files.h"

namespace zkp::apps {
namespace {

struct SignalArguments {
  std::string witness, sym, output;
  std::vector<std::string> signals;
};

// Returns the .sym files of the project, of the witness's folder and of the working folder.
base::Result<std::set<std::filesystem::path>> symbol_files_near(
    const std::filesystem::path& witness) {
  namespace fs = std::filesystem;
  std::set<fs::path> paths;
  std::error_code error;
  ZKP_TRY(const auto manifest, project::Manifest::find());
  for (const auto& circuit :
       manifest ? std::span(manifest->circuits) : std::span<const project::ProjectCircuit>())
    paths.insert(fs::proximate(circuit.built.sym, error));
  for (const fs::path& folder : {witness.parent_path() / ".", fs::path(".")}) {
    for (fs::directory_iterator file(folder, error), end; !error && file != end;
         file.increment(error)) {
      if (file->path().extension() == ".sym") paths.insert(fs::proximate(file->path(), error));
    }
  }
  return paths;
}

base::Result<NamedSignals> find_signals(SignalArguments arguments,
                                        const prover::engine::Curve& curve, std::size_t wire_count,
                                        const cli::Environment& environment) {
  ZKP_CHECK(resolve_name(arguments.sym, &project::BuiltFiles::sym, environment));
  const auto open = [&](const std::string& sym) {
    if (std::error_code none; std::filesystem::is_regular_file(arguments.witness, none) &&
                              is_clearly_older(arguments.witness, sym))
      cli::warn(
          {arguments.witness,
           fmt::format("it is older than {}, so the names may be those of another version", sym)});
    return NamedSignals::open(sym, curve, wire_count);
  };
  if (!arguments.sym.empty()) return open(arguments.sym);
  ZKP_TRY(const auto paths, symbol_files_near(arguments.witness));
  std::vector<std::string> fitting;
  for (const std::filesystem::path& path : paths) {
    if (NamedSignals::open(path.string(), curve, wire_count).ok()) fitting.push_back(path.string());
  }
  if (fitting.size() == 1) return open(fitting[0]);
  return base::Error{
      base::ErrorCode::invalid_argument,
      fitting.empty()
          ? "no .sym file nearby fits the witness: give its symbols with --sym"
          : fmt::format("{} fit the witness: choose one with --sym", fmt::join(fitting, " and ")),
      base::Reason::wrong_arguments};
}

struct NamedWitness {
  static base::Result<NamedWitness> open(const SignalArguments& arguments,
                                         const cli::Environment& environment) {
    ZKP_TRY(auto wtns, UserFile::open(arguments.witness, Kind::wtns));
    const prover::engine::Curve& curve = prover::engine::curve_of_file(wtns.bytes());
    ZKP_TRY(auto values, read_witness_file(curve, wtns, arguments.witness, 0));
    ZKP_TRY(auto signals, find_signals(arguments, curve, values.size(), environment));
    return NamedWitness{curve, std::move(values), std::move(signals)};
  }

  const prover::engine::Curve& curve;
  prover::circom::Witness values;
  NamedSignals signals;
};

base::Status get_signals(const SignalArguments& arguments, const cli::Environment& environment) {
  ZKP_TRY(const auto witness, NamedWitness::open(arguments, environment));
  std::vector<prover::circom::Symbol> symbols;
  for (const std::string& pattern : arguments.signals) {
    ZKP_TRY(const auto selected, witness.signals.select(pattern));
    symbols.insert(symbols.end(), selected.begin(), selected.end());
  }
  nlohmann::ordered_json::object_t values;
  std::set<std::string_view> shown;
  for (const prover::circom::Symbol& symbol : symbols) {
    if (!shown.insert(symbol.name).second) continue;
    const std::string digits =
        symbol.wire ? decimal_text_of(witness.values.reveal()[*symbol.wire]) : "";
    if (cli::has_report()) {
      values.emplace_back(symbol.name,
                          symbol.wire ? nlohmann::ordered_json(digits) : nlohmann::ordered_json());
    } else {
      fmt::print("{} {}\n", symbol.name, symbol.wire ? "= " + digits : "is not in the witness");
    }
  }
  cli::report("signals", std::move(values));
  return {};
}

base::Status set_signals(const SignalArguments& arguments, const cli::Environment& environment) {
  const std::string path = arguments.output.empty() ? arguments.witness : arguments.output;
  ZKP_TRY(auto out, cli::OutputFiles::open({{path, Kind::wtns, base::kPrivateFileMode}}, {},
                                           environment.stop));
  ZKP_TRY(auto witness, NamedWitness::open(arguments, environment));
  for (const std::string& change : arguments.signals) {
    const std::size_t equals = change.find('=');
    if (equals == std::string::npos || equals + 1 == change.size())
      return base::Error{base::ErrorCode::invalid_argument, "want each change as SIGNAL=VALUE",
                         base::Reason::wrong_arguments};
    const std::string text = change.substr(equals + 1);
    const std::string json =
        text.starts_with('[')
            ? text
            : nlohmann::json(text).dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);
    ZKP_TRY(const auto values, witness.signals.read_values(change.substr(0, equals), json));
    for (const auto& [name, value] : values)
      witness.values.reveal_mutable()[value.wire] = value.value;
  }
  return save_with(out, [&](const base::Append& append) {
    return tools_of(witness.curve).witnesses().write_wtns(witness.values, append);
  });
}

void declare_signals(CLI::App& command, SignalArguments& arguments, const char* type,
                     const char* description) {
  command.add_option("witness", arguments.witness, "Witness (.wtns), - for standard input")
      ->required();
  command.add_option("signals", arguments.signals, description)->type_name(type)->required();
  command.add_option(
      "--sym", arguments.sym,
      "Symbols, or a circuit of the project (default: the only .sym nearby that fits)");
}

}  // namespace

void add_signal_commands(CLI::App& wtns, cli::Chosen& chosen) {
  cli::add_command<SignalArguments>(
      wtns, chosen, "get", "Print signals of a witness by their names, also private ones",
      [](CLI::App& command, SignalArguments& arguments) {
        declare_signals(command, arguments, "NAME",
                        "Signals, arrays or components. * stands for any text");
      },
      get_signals);
  cli::add_command<SignalArguments>(
      wtns, chosen, "set", "Change signals of a witness by their names, and nothing else",
      [](CLI::App& command, SignalArguments& arguments) {
        declare_signals(command, arguments, "NAME=VALUE",
                        "Changes. The value of an array is a list such as [1,2]");
        command
            .add_option("--output", arguments.output,
                        "Witness to write (default: `witness` itself)")
            ->check(cli::refuse_empty);
      },
      set_signals);
}

}  // namespace zkp::apps
