// The commands `zkp powersoftau contribute`, `beacon`, `challenge contribute` and `import
// response`. Their arguments are in snarkjs' order.

#include "apps/zkp/powersoftau/powersoftau_run.h"
#include "apps/zkp/shared/ceremony.h"
#include "apps/zkp/shared/key_warnings.h"

namespace zkp::apps {
namespace {

namespace trusted_setup = prover::tools::trusted_setup;

void say_response_hash(std::FILE* stream, const trusted_setup::PowersRecord& record) {
  cli::report_hash("response", record.response);
  cli::report_hash("next_challenge", record.next_challenge);
  cli::say_as_zkp(stream, {hash_text("Contribution Response Hash: ", record.response)});
  cli::say_as_snarkjs(stream,
                      {hash_text("Contribution Response Hash imported: ", record.response)});
}

base::Status contribute_to_powers(const ContributionArguments& arguments, const PowersRun& run) {
  ZKP_TRY(const trusted_setup::ContributionInfo parameters, arguments.parameters());
  ZKP_TRY(auto out, PtauOutput::open(arguments.out, {}, run, arguments.in));
  ZKP_TRY(const auto ptau, UserFile::open(arguments.in, Kind::ptau));
  // The file is checked before a beacon is hashed, which can take hours.
  const trusted_setup::PowersOfTau& powers = powers_of(ptau.bytes());
  ZKP_TRY_FILE(const auto header, arguments.in,
               powers.read_header(ptau.bytes(), /*needs_bases=*/false));
  ZKP_TRY(const trusted_setup::Seed seed, seed_for(parameters, arguments.entropy, run.job));
  const auto write = [&](base::NewFile& file) {
    return powers.contribute(ptau.bytes(), seed, parameters, file, run.job, run.pieces);
  };
  ZKP_TRY(const auto record, about_content(arguments.in, out.save(write)));
  run.progress.end();
  if (header.has_bases) {
    cli::warn({arguments.out, "unlike its input, it is not prepared for phase 2"});
  }
  warn_of(arguments.out,
          after_contribution(flaws_of(arguments.in, {.ptau = ptau.bytes()}),
                             prover::systems::Phase::powers_of_tau, parameters.beacon.has_value()));
  say_response_hash(out.messages(), record);
  cli::say(out.messages(), {hash_text("Next Challenge Hash: ", record.next_challenge)});
  return {};
}

struct RespondArguments {
  std::string curve, challenge, response, entropy;
};

// Challenges and responses begin with a hash that can look like any kind of file, so they are not
// opened as a UserFile. This names the kind of a file that their reader has refused.
template <class T>
base::Result<T> with_kind_of(base::ByteView file, base::Subject subject, base::Result<T> result) {
  if (result.ok() || result.error().subject != subject) return result;
  const Kind kind = files::kind_of(file);
  if (kind == Kind::unknown || kind == Kind::curve_points) return result;
  return base::Error{base::ErrorCode::invalid_argument,
                     fmt::format("want a {}, got {}", name_of(subject), files::describe(kind)),
                     base::Reason::wrong_file, subject};
}

base::Status respond_to_challenge(const RespondArguments& arguments, const PowersRun& run) {
  ZKP_TRY(const auto* tools, tools_of_curve_named(arguments.curve));
  const std::string path = arguments.response.empty()
                               ? with_extension(arguments.challenge, "response")
                               : arguments.response;
  ZKP_TRY(auto out, cli::OutputFiles::open({{path}}, {arguments.challenge}, run.job.stop));
  ZKP_TRY(const auto challenge,
          about(base::Subject::challenge, base::MappedFile::open(arguments.challenge)));
  const trusted_setup::Seed seed = trusted_setup::seed_of(run.job.random, arguments.entropy);
  const auto write = [&](const base::Append& append) {
    return tools->powers_of_tau().respond(challenge.bytes(), seed, append, run.job, run.pieces);
  };
  ZKP_TRY(const auto hashes, about_content(arguments.challenge,
                                           with_kind_of(challenge.bytes(), base::Subject::challenge,
                                                        save_with(out, write))));
  run.progress.end();
  cli::report_hash("response", hashes.response);
  cli::say(out.messages(), {hash_text("Claimed Previous Response Hash: ", hashes.last_response),
                            hash_text("Current Challenge Hash: ", hashes.challenge),
                            hash_text("Contribution Response Hash: ", hashes.response)});
  return {};
}

struct ImportResponseArguments {
  std::string in, response, out, name;
  bool no_points = false, no_check = false;
};

base::Status import_powers(const ImportResponseArguments& arguments, const PowersRun& run) {
  ZKP_CHECK(trusted_setup::check_parameters({.name = arguments.name, .beacon = {}}));
  // A file without points may not replace the old one.
  std::vector inputs = {arguments.response};
  if (arguments.no_points) inputs.push_back(arguments.in);
  ZKP_TRY(auto out, PtauOutput::open(arguments.out, inputs, run));
  ZKP_TRY(const auto ptau, UserFile::open(arguments.in, Kind::ptau));
  ZKP_TRY(const auto response,
          about(base::Subject::response, base::MappedFile::open(arguments.response)));
  const trusted_setup::Import import = {.ptau = ptau.bytes(),
                                        .response = response.bytes(),
                                        .name = arguments.name,
                                        .with_points = !arguments.no_points,
                                        .with_checks = !arguments.no_check};
  const auto saved = out.save([&](base::NewFile& file) {
    return powers_of(import.ptau).import_response(import, file, run.job, run.pieces);
  });
  run.progress.end();
  const bool is_about_response = !saved.ok() && saved.error().subject == base::Subject::response;
  ZKP_TRY(const auto record,
          about_content(is_about_response ? arguments.response : arguments.in,
                        with_kind_of(import.response, base::Subject::response, saved)));
  say_response_hash(out.messages(), record);
  if (import.with_points) {
    cli::say(out.messages(), {hash_text("Next Challenge Hash: ", record.next_challenge)});
  }
  return {};
}

void declare_contributor_name(CLI::App& command, std::string& name) {
  command.add_option("-n,--name", name, "Name of the contributor; published in the file");
}

void declare_powers_contribution(CLI::App& command, ContributionArguments& arguments) {
  command.add_option("in", arguments.in, "Powers of tau to contribute to (.ptau)")->required();
  command.add_option("out", arguments.out, "Powers of tau to write (.ptau)")->required();
  declare_contributor_name(command, arguments.name);
}

}  // namespace

void add_powers_contribution_commands(CLI::App& powersoftau, cli::Chosen& chosen) {
  add_powers_command<ContributionArguments>(
      powersoftau, chosen, "contribute",
      "Add a contribution with a random secret, which is then deleted",
      [](CLI::App& command, ContributionArguments& arguments) {
        declare_powers_contribution(command, arguments);
        declare_entropy(command, arguments.entropy);
      },
      contribute_to_powers);
  add_powers_command<ContributionArguments>(
      powersoftau, chosen, "beacon",
      "Add the last contribution, derived from a public random value that nobody could choose",
      [](CLI::App& command, ContributionArguments& arguments) {
        declare_powers_contribution(command, arguments);
        arguments.declare_beacon(command);
      },
      contribute_to_powers);
  add_powers_command<RespondArguments>(
      *cli::add_command_group(powersoftau, "challenge",
                              "Contribute to powers of tau without having the .ptau"),
      chosen, "contribute", "Answer a challenge with a random secret, which is then deleted",
      [](CLI::App& command, RespondArguments& arguments) {
        declare_curve(command, arguments.curve);
        command.add_option("challenge", arguments.challenge, "From `export challenge`")->required();
        command.add_option("response", arguments.response,
                           "Response to write (default: CHALLENGE.response)");
        declare_entropy(command, arguments.entropy);
      },
      respond_to_challenge);
  add_powers_command<ImportResponseArguments>(
      *cli::add_command_group(powersoftau, "import", "Take a contribution that was made elsewhere"),
      chosen, "response", "Add the contribution in a response",
      [](CLI::App& command, ImportResponseArguments& arguments) {
        command.add_option("in", arguments.in, "Powers of tau of the challenge (.ptau)")
            ->required();
        command.add_option("response", arguments.response, "The contributor's answer")->required();
        command.add_option("out", arguments.out, "Powers of tau to write (.ptau)")->required();
        declare_contributor_name(command, arguments.name);
        command.add_flag("--nopoints", arguments.no_points,
                         "Write only the contributions: enough to import the next response");
        command.add_flag("--nocheck", arguments.no_check, "Do not check the contributor's proofs");
      },
      import_powers);
}

}  // namespace zkp::apps
