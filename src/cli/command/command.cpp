#include "cli/command/command.h"

#include <cstdio>
#include <cstdlib>

#include <fmt/format.h>

#include "base/os/system_random.h"
#include "base/version/version.h"
#include "cli/command/snarkjs_name.h"
#include "cli/command/snarkjs_words.h"
#include "cli/output/report.h"
#include "cli/output/table.h"
#include "cli/output_files/kept_contributions.h"
#include "cli/output_files/output_files.h"
#include "cli/program/command_line.h"
#include "cli/program/program.h"
#include "prover/math/kernels/kernels.h"

namespace zkp::cli {
namespace {

// Only lists the command, because replace_help_command() does its work.
void add_help_command(CLI::App& app) {
  app.add_subcommand(std::string(kHelpCommand), "Explain a command, as its option --help does")
      ->group("This program")
      ->footer("")
      ->add_option("command", CLI::callback_t(), "The words of the command")
      ->expected(1, -1);
}

// Turns `help COMMAND` into `COMMAND --help`, and returns whether it did. It drops all options,
// because one of them could take --help for its value, and the command would run.
bool replace_help_command(std::vector<std::string>& words) {
  if (words.empty() || words[0] != kHelpCommand) return false;
  if (words.size() > 1 && is_option(words[1])) return false;
  words.erase(words.begin());
  words.erase(std::ranges::find_if(words, [](auto& word) { return word.starts_with('-'); }),
              words.end());
  words.emplace_back("--help");
  return true;
}

}  // namespace

CLI::App* add_command_group(CLI::App& parent, const std::string& name,
                            const std::string& description) {
  CLI::App* const group = parent.add_subcommand(name, description)->group("Commands");
  group->require_subcommand(1);
  return group;
}

void add_report_option(CLI::App& command) {
  for (CLI::App* below : command.get_subcommands([](CLI::App*) { return true; }))
    add_report_option(*below);
  // `r1cs print` gets no --json, because all it does is write data to standard output.
  if (command.get_require_subcommand_min() > 0 || command.get_name() == "print") return;
  const auto begin = [] {
    begin_report();
    OutputFiles::reserve_stdout();
  };
  // The report begins at once, so that it also gets the errors of the other arguments.
  command.add_flag_callback("--json", begin, "Print the result or the error as JSON, for programs")
      ->trigger_on_parse();
}

void add_file_argument(CLI::App& command, const std::string& name, std::string& path,
                       const std::string& description) {
  command.add_option(name, path, description)
      ->type_name("FILE")
      ->capture_default_str()
      ->transform(
          [usual = path](const std::string& given) { return given.empty() ? usual : given; });
}

std::string refuse_empty(const std::string& argument) {
  return argument.empty() ? "must not be empty" : "";
}

void warn(const base::ErrorDetail& warning, base::Reason reason) {
  if (has_report()) return report_warning(warning, reason);
  say_warning("warning: ", printable(warning.pointer) + ": " + printable(warning.detail));
}

int run_command(int argc, char** argv, const std::function<void(CLI::App&, Chosen&)>& declare,
                const NamesOf& names_of) {
  CLI::App app("Groth16, PLONK and FFLONK proofs for circom circuits, compatible with snarkjs",
               "zkp");
  const bool is_snarkjs = is_named_snarkjs(argv[0]);
  app.set_version_flag(is_snarkjs ? "--version" : "-V,--version", base::version_line("zkp"));
  app.require_subcommand(1);
  app.allow_windows_style_options(false);  // A word that begins with a slash is a path.
  app.formatter(help_format());
  on_kept_file([](const std::filesystem::path& path, const std::filesystem::path& kept) {
    warn({path.string(), "the file that this replaces may have contributions, so it is kept as " +
                             kept.filename().string()});
  });
  Chosen chosen;
  declare(app, chosen);
  read_numbers_as_decimal(app);
  if (!is_snarkjs) add_help_command(app);
  std::vector<std::string> given(argv + 1, argv + argc);
  if (argc > 1 && argv[1] == kCompleteCommand) {
    given.erase(given.begin(), given.begin() + (argc > 3 && argv[2] == kHelpCommand ? 2 : 1));
    fmt::print("{}", completion_text(complete(app, given, names_of)));
    return 0;
  }
  const bool explains = !is_snarkjs && replace_help_command(given);
  auto translation = translate_snarkjs(given, is_snarkjs);
  if (is_snarkjs && translation.is_snarkjs_command) {
    speak_as_snarkjs(snarkjs_streams_for(translation.words));
  }
  std::vector<char*> words = {argv[0]};
  for (std::string& word : translation.words) words.push_back(word.data());
  const int count = static_cast<int>(words.size());
  const auto end_with = [&](const CLI::ParseError& error) {
    // Scripts take the version from the first line of snarkjs' help.
    if (is_snarkjs && !translation.is_snarkjs_command) fmt::print("snarkjs@{}\n", kSnarkjsVersion);
    const int status = end_parsing(app, count, words.data(), error);
    return is_snarkjs && status != 0 ? kWrongSnarkjsCommandLine : status;
  };
  if (const auto error = find_inline_json(app, translation.words)) return end_with(*error);
  if (explains) {  // CLI11 would ignore an unknown command before --help.
    const Place place = find_place(app, translation.words);
    if (!place.unknown.empty() && !place.command->get_prefix_command())
      return end_with(CLI::ValidationError(place.unknown));
  }
  try {
    app.parse(count, words.data());
    if (!chosen.run || explains)
      throw CLI::ValidationError("the command must be the first argument");
  } catch (const CLI::ParseError& error) {
    return end_with(error);
  }

  for (const std::string& option : translation.ignored) {
    if (!is_snarkjs) warn({option, "this option has no effect"});
  }
#if defined(SIGXFSZ)
  std::signal(SIGXFSZ, SIG_IGN);  // Exceeding `ulimit -f` then fails like a full disk.
#endif
  const auto kernels = prover::math::choose_kernels();
  if (!kernels.ok()) return report_error("zkp", kernels.error());
  base::SystemRandom random;
  const SignalStop signals;
  const auto status = chosen.run({.kernels = **kernels, .random = random, .stop = signals.token()});
  if (status.ok()) {
    if (has_report()) end_report(status);
    // What a command prints, such as a hash or an invitation, may be stored nowhere else.
    if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0) return 0;
    fmt::print(stderr, "zkp: the command has done its work, but cannot write to standard output\n");
    return chosen.status_of ? chosen.status_of({base::ErrorCode::unavailable, ""}) : EXIT_FAILURE;
  }
  const std::string group = app.get_subcommands().at(0)->get_name();
  if (const auto left = leave_to_snarkjs(group, status.error())) return *left;
  const int usual = report_error("zkp", status.error());
  return chosen.status_of ? chosen.status_of(status.error()) : usual;
}

}  // namespace zkp::cli
