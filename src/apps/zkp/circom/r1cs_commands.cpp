// The commands `zkp r1cs info`, `print` and `export json`, with snarkjs' arguments.
#include <fmt/format.h>

#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/circuit_size.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/named_signals.h"
#include "cli/output/answer.h"
#include "cli/output/table.h"

namespace zkp::apps {
namespace {

namespace circom = prover::circom;

struct R1csArguments {
  std::string r1cs = "circuit.r1cs";
  std::string other;  // The .sym to read or the JSON to write. If empty, it is named after `r1cs`.
  bool by_component = false;

  [[nodiscard]] std::string sym() const {
    return other.empty() ? with_extension(r1cs, "sym") : other;
  }
};

struct CheckedR1cs : R1csFile {
  bool is_one_wire_short;  // The header counts one wire too few.
};

base::Result<CheckedR1cs> open_checked_r1cs(const std::string& path) {
  ZKP_TRY(R1csFile r1cs, R1csFile::open(path, R1csFile::Purpose::display));
  ZKP_TRY_FILE(const bool is_short, path, r1cs.tools.check_r1cs(r1cs.bytes()));
  if (is_short) cli::warn({path, circom::kHeaderOneWireShort});
  return CheckedR1cs{std::move(r1cs), is_short};
}

// Makes each line an entry of snarkjs' log. A line may come in several pieces.
base::Append with_snarkjs_prefixes(const base::Append& out) {
  std::string prefix = cli::snarkjs_entry(cli::EntryLevel::info, "");
  prefix.pop_back();
  return [&out, prefix, begins_line = true](base::ByteView piece) mutable {
    std::string text;
    for (const char letter : base::as_text(piece)) {
      if (begins_line) text += prefix;
      text += letter;
      begins_line = letter == '\n';
    }
    return out(base::as_bytes(text));
  };
}

// The table for people is a tree, without the components with less than a hundredth of the constraints.
base::Status show_components(const R1csArguments& arguments, const R1csFile& r1cs,
                             std::span<const circom::Symbol> symbols) {
  ZKP_TRY_FILE(const auto sizes, arguments.r1cs, count_by_component(r1cs, symbols));
  const double all = r1cs.header.constraint_count;
  cli::Table table({"CONSTRAINTS", "SHARE", "LINEAR", "COMPONENT"});
  cli::Json list = cli::Json::array();
  for (const auto& [name, constraints, linear] : sizes) {
    list.push_back({{"name", name}, {"constraints", constraints}, {"linear", linear}});
    const auto count = static_cast<double>(constraints);
    const auto depth = static_cast<std::size_t>(std::ranges::count(name, '.'));
    if (100 * count >= all)
      table.add({cli::count_text(count), fmt::format("{:.0f} %", 100 * count / all),
                 cli::count_text(static_cast<double>(linear)),
                 std::string(depth, '.') + name.substr(name.rfind('.') + 1)});
  }
  cli::report("components", list);
  if (!cli::has_report()) fmt::print("\n{}\n", table.text(cli::kAnyWidth));
  cli::say_as_zkp(stdout, advice_on_size(r1cs));
  return {};
}

// A .sym that was only found is passed over if it is of another circuit.
base::Status show_names(const R1csArguments& arguments, const R1csFile& r1cs) {
  const bool is_needed = arguments.by_component || !arguments.other.empty();
  if (!is_needed && (cli::snarkjs_voice() != nullptr || !base::File::open(arguments.sym()).ok()))
    return {};
  const auto signals =
      NamedSignals::open(arguments.sym(), r1cs.tools.curve(), r1cs.header.wire_count);
  if (!signals.ok()) return is_needed ? signals.error() : base::Status();
  if (const auto names = read_names_of_public_signals(arguments.sym(), r1cs.header.public_count());
      names.ok() && !names->empty()) {
    cli::report("public_signals", *names);
    if (!cli::has_report())
      fmt::print("Public signals: {}\n", statement::list_public_names(*names));
  }
  return arguments.by_component ? show_components(arguments, r1cs, signals->symbols())
                                : base::Status();
}

base::Status info(R1csArguments arguments, const cli::Environment& environment) {
  ZKP_CHECK(resolve_name(arguments.r1cs, &project::BuiltFiles::r1cs, environment));
  ZKP_TRY(const auto r1cs, open_checked_r1cs(arguments.r1cs));
  const tools::R1csInfo& system = r1cs.header;
  cli::report("counts", {{"wires", system.wire_count},
                         {"constraints", system.constraint_count},
                         {"private_inputs", system.private_input_count},
                         {"public_inputs", system.public_input_count},
                         {"labels", system.label_count},
                         {"outputs", system.public_output_count}});
  cli::say(stdout, {system.other_prime.empty()
                        ? fmt::format("Curve: {}", r1cs.tools.curve().hyphenated_name())
                        : "Unknown Curve. Prime: " + system.other_prime,
                    fmt::format("# of Wires: {}", system.wire_count),
                    fmt::format("# of Constraints: {}", system.constraint_count),
                    fmt::format("# of Private Inputs: {}", system.private_input_count),
                    fmt::format("# of Public Inputs: {}", system.public_input_count),
                    fmt::format("# of Labels: {}", system.label_count),
                    fmt::format("# of Outputs: {}", system.public_output_count)});
  return show_names(arguments, r1cs);
}

base::Status print_constraints(R1csArguments arguments, const cli::Environment& environment) {
  ZKP_CHECK(resolve_name(arguments.r1cs, &project::BuiltFiles::r1cs, environment));
  const std::string path = arguments.sym();
  ZKP_TRY(auto out, cli::OutputFiles::open({{"-"}}, {}, environment.stop));
  ZKP_TRY(const auto r1cs, open_checked_r1cs(arguments.r1cs));
  ZKP_TRY(const auto sym, UserFile::open(path, Kind::sym));
  ZKP_TRY_FILE(const auto names, path,
               circom::read_wire_names(sym.text(),
                                       r1cs.header.wire_count + (r1cs.is_one_wire_short ? 1 : 0)));
  std::fflush(stdout);
  return save_streamed(
      out, {{base::Subject::r1cs, arguments.r1cs}}, environment, [&](const base::Append& append) {
        return r1cs.tools.print_r1cs(
            r1cs.bytes(), names,
            cli::snarkjs_voice() != nullptr ? with_snarkjs_prefixes(append) : append);
      });
}

base::Status export_constraints(R1csArguments arguments, const cli::Environment& environment) {
  const std::string path =
      arguments.other.empty() ? with_extension(arguments.r1cs, "json") : arguments.other;
  ZKP_CHECK(resolve_name(arguments.r1cs, &project::BuiltFiles::r1cs, environment));
  ZKP_TRY(auto out,
          cli::OutputFiles::open({{path, Kind::json}}, {arguments.r1cs}, environment.stop));
  ZKP_TRY(const auto r1cs, open_checked_r1cs(arguments.r1cs));
  return save_streamed(out, {{base::Subject::r1cs, arguments.r1cs}}, environment,
                       [&](const base::Append& append) {
                         return r1cs.tools.export_r1cs_json(r1cs.bytes(), append);
                       });
}

}  // namespace

void add_r1cs_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* group = cli::add_command_group(app, "r1cs", "Constraint systems (.r1cs)");
  add_circuit_check_command(*group, chosen);
  cli::add_command<R1csArguments>(
      *group, chosen, "info", "Print the number of wires, constraints and signals",
      [](CLI::App& command, R1csArguments& arguments) {
        cli::add_file_argument(command, "r1cs", arguments.r1cs, "Constraint system (.r1cs)");
        command.add_option("--sym", arguments.other,
                           "Symbols (default: `r1cs` with the extension .sym)");
        command.add_flag("--by-component", arguments.by_component,
                         "Show where the constraints are, and whether fewer would pay");
      },
      info);
  cli::add_command<R1csArguments>(
      *group, chosen, "print", "Print the constraints with the names of their signals",
      [](CLI::App& command, R1csArguments& arguments) {
        cli::add_file_argument(command, "r1cs", arguments.r1cs, "Constraint system (.r1cs)");
        cli::add_file_argument(command, "sym", arguments.other,
                               "Symbols (default: `r1cs` with the extension .sym)");
      },
      print_constraints);
  cli::add_command<R1csArguments>(
      *cli::add_command_group(*group, "export", "Export a constraint system"), chosen, "json",
      "Write a circuit's constraints, labels and custom gates, as JSON",
      [](CLI::App& command, R1csArguments& arguments) {
        cli::add_file_argument(command, "r1cs", arguments.r1cs, "Constraint system (.r1cs)");
        cli::add_file_argument(command, "out", arguments.other,
                               "File to write (default: `r1cs` with the extension .json)");
      },
      export_constraints);
}

}  // namespace zkp::apps
