// The commands `zkp powersoftau new`, `verify`, `truncate` and `export`, for phase 1 of a ceremony.
// Their arguments are in snarkjs' order.
#include <fmt/format.h>

#include "apps/zkp/powersoftau/powersoftau_run.h"
#include "apps/zkp/shared/ceremony.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/key_warnings.h"
#include "cli/output/table.h"

namespace zkp::apps {
namespace {

namespace trusted_setup = prover::tools::trusted_setup;

struct NewPowersArguments {
  std::string curve, ptau;
  std::uint32_t power = 0;
};

base::Status start_powers(const NewPowersArguments& arguments, const PowersRun& run) {
  ZKP_TRY(const auto* tools, tools_of_curve_named(arguments.curve));
  const std::string path = arguments.ptau.empty()
                               ? fmt::format("powersOfTau{}_0000.ptau", arguments.power)
                               : arguments.ptau;
  ZKP_TRY(auto out, cli::OutputFiles::open({{path, Kind::ptau}}, {}, run.job.stop));
  const auto write = [&](const base::Append& append) {
    return tools->powers_of_tau().start(arguments.power, append, run.job);
  };
  ZKP_TRY(const trusted_setup::TranscriptHash hash, save_with(out, write));
  run.progress.end();
  cli::report_hash("next_challenge", hash);
  cli::say_as_zkp(out.messages(), {hash_text("First Contribution Hash: ", hash)});
  cli::say_as_snarkjs(out.messages(), {hash_text("First Contribution Hash:", hash)});
  return {};
}

struct VerifyPowersArguments {
  std::string ptau;
  bool allow_insecure_setup = false;
};

// Prints the contributions, newest first. snarkjs calls the challenge "Response Hash" too.
void report_contributions(const trusted_setup::PowersReport& report) {
  const std::string rule(cli::snarkjs_voice() != nullptr ? 53 : 25, '-');
  cli::say_as_snarkjs(stdout, {"Powers Of tau file OK!",
                               hash_text("Next challenge hash: ", report.next_challenge)});
  for (std::size_t i = report.contributions.size(); i-- > 0;) {
    const trusted_setup::PowersRecord& contribution = report.contributions[i];
    const auto& challenge =
        i == 0 ? report.first_challenge : report.contributions[i - 1].next_challenge;
    if (i + 1 < report.contributions.size())
      cli::say_as_snarkjs(stdout, {"Powers Of tau file OK!"});
    const std::string next = hash_text("Next Challenge: ", contribution.next_challenge);
    cli::say(stdout, {rule, fmt::format("Contribution #{}: {}", i + 1,
                                        cli::printable(contribution.parameters.name))});
    cli::say_as_zkp(stdout, {hash_text("Challenge: ", challenge),
                             hash_text("Response Hash: ", contribution.response), next});
    cli::say_as_snarkjs(stdout, {next, hash_text("Response Hash:", contribution.response),
                                 hash_text("Response Hash:", challenge)});
    cli::say(stdout, beacon_lines(contribution.parameters));
  }
  cli::say(stdout, {rule});
}

void report_verdict(const trusted_setup::PowersReport& report, bool is_safe) {
  if (report.power < report.ceremony_power) {
    cli::say_as_zkp(stdout, {fmt::format("Truncated from 2^{1} to 2^{0} powers: the hashes of the "
                                         "contributions do not cover this file",
                                         report.power, report.ceremony_power)});
  }
  if (!report.has_bases) {
    cli::say_as_zkp(stdout, {"Not prepared for phase 2"});
    cli::say_as_snarkjs(stdout,
                        {"this file does not contain phase2 precalculated values. Please run: \n"
                         "   snarkjs powersoftau prepare phase2"},
                        cli::EntryLevel::warn);
  }
  cli::say_as_zkp(stdout,
                  {is_safe ? "OK: the powers of tau are valid"
                           : "OK for tests only: the powers of tau are well-formed, but not safe"});
  cli::say_as_snarkjs(stdout, {"Powers of Tau Ok!"});
}

base::Status verify_powers(const VerifyPowersArguments& arguments, const PowersRun& run) {
  ZKP_TRY(const auto ptau, UserFile::open(arguments.ptau, Kind::ptau));
  const trusted_setup::PowersOfTau& powers = powers_of(ptau.bytes());
  const auto header = powers.read_header(ptau.bytes(), /*needs_bases=*/false);
  if (header.ok() && header->lists_no_contribution) {
    cli::say_as_snarkjs(stdout, {"This file has no contribution! It cannot be used in production"},
                        cli::EntryLevel::error);
  }
  ZKP_TRY_FILE(const auto report, arguments.ptau, powers.verify(ptau.bytes(), run.job, run.pieces));
  run.progress.end();
  ZKP_TRY(const auto flaws,
          require_safe_key(arguments.ptau, tools::for_verdict({.ptau = ptau.bytes()}),
                           prover::systems::KeyUse::verifier, arguments.allow_insecure_setup));
  cli::report_hash("next_challenge", report.next_challenge);
  report_contributions(report);
  report_verdict(report, flaws.empty());
  return {};
}

struct TruncateArguments {
  std::string ptau;
  std::optional<std::string> prefix;
};

base::Status truncate_powers(const TruncateArguments& arguments, const PowersRun& run) {
  ZKP_TRY(const auto ptau, UserFile::open(arguments.ptau, Kind::ptau));
  const trusted_setup::PowersOfTau& powers = powers_of(ptau.bytes());
  ZKP_TRY_FILE(const auto header, arguments.ptau,
               powers.read_header(ptau.bytes(), /*needs_bases=*/true));
  const std::string prefix = arguments.prefix.value_or(
      std::filesystem::path(arguments.ptau).replace_extension().string() + "_");
  std::vector<cli::Output> outputs;
  for (std::uint32_t power = 1; power < header.power; ++power) {
    outputs.push_back({fmt::format("{}{:02}.ptau", prefix, power), Kind::ptau});
  }
  ZKP_TRY(auto out, cli::OutputFiles::open(outputs, {arguments.ptau}, run.job.stop));
  ZKP_CHECK(out.save_pieces([&](std::size_t index, const base::Append& append) {
    const auto power = static_cast<std::uint32_t>(index + 1);
    return powers.truncate(ptau.bytes(), power, append, run.job, run.pieces);
  }));
  run.progress.end();
  for (const cli::Output& output : outputs) cli::say_as_zkp(stdout, {output.path});
  return {};
}

struct ExportPowersArguments {
  std::string ptau, out = "challenge";
};

base::Status export_challenge(const ExportPowersArguments& arguments, const PowersRun& run) {
  ZKP_TRY(auto out, cli::OutputFiles::open({{arguments.out}}, {arguments.ptau}, run.job.stop));
  ZKP_TRY(const auto ptau, UserFile::open(arguments.ptau, Kind::ptau));
  const auto write = [&](const base::Append& append) {
    return powers_of(ptau.bytes()).export_challenge(ptau.bytes(), append, run.job, run.pieces);
  };
  ZKP_TRY(const auto hashes, about_content(arguments.ptau, save_with(out, write)));
  run.progress.end();
  cli::report_hash("response", hashes.last_response);
  cli::report_hash("next_challenge", hashes.challenge);
  cli::say(out.messages(), {hash_text("Last Response Hash: ", hashes.last_response),
                            hash_text("New Challenge Hash: ", hashes.challenge)});
  return {};
}

base::Status export_powers_json(const ExportPowersArguments& arguments, const PowersRun& run) {
  ZKP_TRY(auto out,
          cli::OutputFiles::open({{arguments.out, Kind::json}}, {arguments.ptau}, run.job.stop));
  ZKP_TRY(const auto ptau, UserFile::open(arguments.ptau, Kind::ptau));
  const auto write = [&](const base::Append& append) {
    return powers_of(ptau.bytes()).export_json(ptau.bytes(), append, run.job, run.pieces);
  };
  return about_content(arguments.ptau, save_with(out, write));
}

void add_powers_export_commands(CLI::App& powersoftau, cli::Chosen& chosen) {
  CLI::App* const group = cli::add_command_group(powersoftau, "export",
                                                 "Write powers of tau as a challenge or as JSON");
  add_powers_command<ExportPowersArguments>(
      *group, chosen, "challenge",
      "Write the challenge for a contributor who does not get the .ptau",
      [](CLI::App& command, ExportPowersArguments& arguments) {
        command.add_option("ptau", arguments.ptau, "Powers of tau (.ptau)")->required();
        cli::add_file_argument(command, "challenge", arguments.out, "Challenge to write");
      },
      export_challenge);
  add_powers_command<ExportPowersArguments>(
      *group, chosen, "json", "Write a prepared file as snarkjs' JSON",
      [](CLI::App& command, ExportPowersArguments& arguments) {
        command.add_option("ptau", arguments.ptau, "Powers of tau, prepared (.ptau)")->required();
        command.add_option("out", arguments.out, "File to write (.json)")->required();
      },
      export_powers_json);
}

}  // namespace

void add_powersoftau_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* group = cli::add_command_group(app, "powersoftau", "Powers of tau (.ptau)");
  add_powers_command<NewPowersArguments>(
      *group, chosen, "new", "Start a ceremony for powers of tau",
      [](CLI::App& command, NewPowersArguments& arguments) {
        declare_curve(command, arguments.curve);
        command.add_option("power", arguments.power, "log2 of the most constraints of a circuit")
            ->required()
            ->transform(read_as_parse_int)
            ->check(CLI::Range(std::uint32_t{1}, trusted_setup::kMaxPower));
        command.add_option("ptau", arguments.ptau,
                           "File to write (default: powersOfTauPOWER_0000.ptau)");
      },
      start_powers);
  add_powers_contribution_commands(*group, chosen);
  add_powers_bases_commands(*group, chosen);
  add_powers_export_commands(*group, chosen);
  add_powers_command<TruncateArguments>(
      *group, chosen, "truncate", "Write a prepared file again for each smaller power",
      [](CLI::App& command, TruncateArguments& arguments) {
        command.add_option("ptau", arguments.ptau, "Powers of tau, prepared (.ptau)")->required();
        command.add_option("--prefix", arguments.prefix,
                           "Write PREFIX01.ptau, PREFIX02.ptau ... (default: NAME_ for NAME.ptau)");
      },
      truncate_powers);
  add_powers_command<VerifyPowersArguments>(
      *group, chosen, "verify",
      "Verify that a file is the result of a ceremony; exit status 0 if it is valid",
      [](CLI::App& command, VerifyPowersArguments& arguments) {
        command.add_option("ptau", arguments.ptau, "Powers of tau (.ptau)")->required();
        add_insecure_setup_option(command, arguments.allow_insecure_setup);
      },
      verify_powers);
}

}  // namespace zkp::apps
