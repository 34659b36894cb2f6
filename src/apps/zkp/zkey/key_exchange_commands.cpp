// The commands that convert Groth16 keys: `zkp zkey export json`, `export bellman`, `bellman
// contribute` and `import bellman`, with snarkjs' order of arguments, and `import arkworks`.
#include <filesystem>
#include <variant>

#include <fmt/format.h>

#include "apps/zkp/shared/ceremony.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/key_warnings.h"
#include "prover/engine/systems.h"

namespace zkp::apps {
namespace {

namespace trusted_setup = prover::tools::trusted_setup;

struct KeyExportArguments {
  std::string zkey, out;
  bool allow_insecure_setup = false;
};

base::Status export_key_json(const KeyExportArguments& arguments,
                             const cli::Environment& environment) {
  ZKP_TRY(auto out, cli::OutputFiles::open({{arguments.out, Kind::json}}, {arguments.zkey},
                                           environment.stop));
  ZKP_TRY(const auto zkey, CeremonyKey::open(arguments.zkey));
  const auto flaws =
      public_flaws(flaws_of(arguments.zkey, tools::for_verdict({.zkey = zkey.bytes()})));
  warn_of(arguments.zkey, flaws);
  // Verifiers take this JSON as a verification key, so it gets the same mark.
  const auto key = prover::engine::system_of_key(zkey.bytes()).verification_key_json(zkey.bytes());
  bool lacks_mark = key.ok() && prover::engine::marked_verification_key(*key, flaws) != *key;
  const auto write = [&](const base::Append& append) {
    return zkey.ceremony.export_json(zkey.bytes(), [&](base::ByteView piece) -> base::Status {
      if (piece.empty() || !std::exchange(lacks_mark, false)) return append(piece);
      const auto start = fmt::format("{{\n \"{}\": true,", prover::engine::kForgeableMark);
      ZKP_CHECK(append(base::as_bytes(start)));
      return append(piece.subspan(1));
    });
  };
  return save_streamed(out, {{base::Subject::zkey, arguments.zkey}}, environment, write);
}

// Warns only about the flaws that the next contribution does not repair.
void warn_of_lasting_flaws(const std::string& path, const prover::systems::KeyEvidence& evidence) {
  warn_of(path, after_contribution(flaws_of(path, evidence), prover::systems::Phase::key, false));
}

// bellman's format does not tell a beacon from a secret, so it would make such a key look safe.
base::Status refuse_only_beacons(const std::string& path, base::ByteView zkey) {
  using prover::systems::Flaw;
  prover::systems::Flaws flaws = flaws_of(path, {.zkey = zkey});
  std::erase_if(flaws, [](const Flaw& flaw) {
    return flaw.kind != Flaw::Kind::only_beacons || flaw.repaired_in != prover::systems::Phase::key;
  });
  return about_file(
      path, about(base::Subject::zkey, check_safe_for(prover::systems::KeyUse::verdict, flaws)));
}

base::Status export_key_bellman(const KeyExportArguments& arguments,
                                const cli::Environment& environment) {
  ZKP_TRY(auto out, cli::OutputFiles::open({{arguments.out}}, {arguments.zkey}, environment.stop));
  ZKP_TRY(const auto zkey, CeremonyKey::open(arguments.zkey));
  warn_of_lasting_flaws(arguments.zkey, {.zkey = zkey.bytes()});
  if (!arguments.allow_insecure_setup) ZKP_CHECK(refuse_only_beacons(arguments.zkey, zkey.bytes()));
  cli::ProgressLine progress("export");
  return save_streamed(out, {{base::Subject::zkey, arguments.zkey}}, environment,
                       [&](const base::Append& append) {
                         return zkey.ceremony.export_bellman(zkey.bytes(), append,
                                                             watched_job(environment, progress));
                       });
}

struct BellmanFile {
  std::variant<base::MappedFile, UserFile> content;
  std::unique_ptr<const tools::BellmanParameters> parameters;
};

// bellman's format has no magic bytes and may begin like any other, so its reader is tried first.
base::Result<BellmanFile> open_bellman_file(const tools::KeyCeremony& phase_2,
                                            const std::string& path) {
  std::error_code missing;
  if (path != "-" && std::filesystem::is_regular_file(path, missing)) {
    ZKP_TRY(auto file, base::MappedFile::open(path));
    auto parameters = phase_2.read_bellman(file.bytes());
    if (parameters.ok()) return BellmanFile{std::move(file), *std::move(parameters)};
    if (const Kind kind = files::kind_of_content(file.bytes());
        kind != Kind::unknown && kind != Kind::bellman_parameters) {
      return about_file(
          path, base::Error{base::ErrorCode::invalid_argument,
                            fmt::format("want parameters from `zkey export bellman`, got {}",
                                        files::describe(kind))}
                    .with(base::Reason::wrong_file));
    }
  }
  ZKP_TRY(auto file, UserFile::open(path, Kind::bellman_parameters));
  ZKP_TRY_FILE(auto parameters, path, phase_2.read_bellman(file.bytes()));
  return BellmanFile{std::move(file), std::move(parameters)};
}

struct BellmanContributeArguments {
  std::string curve, in, out, entropy;
};

base::Status contribute_bellman(const BellmanContributeArguments& arguments,
                                const cli::Environment& environment) {
  ZKP_TRY(const auto* tools, tools_of_curve_named(arguments.curve));
  const std::string path =
      arguments.out.empty() ? with_extension(arguments.in, "response") : arguments.out;
  ZKP_TRY(auto out, cli::OutputFiles::open({{.path = path, .continued = arguments.in}}, {},
                                           environment.stop));
  ZKP_TRY(const BellmanFile file,
          about(base::Subject::mpcparams, open_bellman_file(ceremony_of(*tools), arguments.in)));
  ZKP_TRY_FILE(const auto key, arguments.in, file.parameters->verification_key_json());
  warn_of_lasting_flaws(arguments.in, {.verification_key_json = key});
  const trusted_setup::Seed seed = trusted_setup::seed_of(environment.random, arguments.entropy);
  cli::ProgressLine progress("contribute");
  const auto write = [&](const base::Append& append) {
    return file.parameters->contribute(seed, append, watched_job(environment, progress));
  };
  ZKP_TRY(const auto hashes,
          save_streamed(
              out, {{base::Subject::mpcparams, arguments.in}, {base::Subject::zkey, arguments.in}},
              environment, write));
  progress.end();
  cli::report_hash("circuit", hashes.circuit_hash);
  cli::report_hash("contribution", hashes.contribution_hash);
  cli::say_as_zkp(out.messages(), {hash_text("Circuit Hash: ", hashes.circuit_hash)});
  cli::say(out.messages(), {hash_text("Contribution Hash: ", hashes.contribution_hash)});
  return {};
}

struct BellmanImportArguments {
  std::string zkey, parameters, out, name;
};

base::Status import_key_bellman(const BellmanImportArguments& arguments,
                                const cli::Environment& environment) {
  ZKP_TRY(auto out, cli::OutputFiles::open({{arguments.out, Kind::zkey}}, {arguments.parameters},
                                           environment.stop));
  ZKP_TRY(const auto zkey, CeremonyKey::open(arguments.zkey));
  ZKP_TRY(const BellmanFile file,
          about(base::Subject::mpcparams, open_bellman_file(zkey.ceremony, arguments.parameters)));
  cli::ProgressLine progress("import");
  const auto write = [&](const base::Append& append) {
    return file.parameters->import_into(zkey.bytes(), arguments.name, append,
                                        watched_job(environment, progress));
  };
  ZKP_TRY(const auto added, save_streamed(out,
                                          {{base::Subject::zkey, arguments.zkey},
                                           {base::Subject::mpcparams, arguments.parameters}},
                                          environment, write));
  progress.end();
  prover::systems::Flaws flaws = flaws_of(arguments.zkey, {.zkey = zkey.bytes()});
  if (added.empty()) {
    cli::warn({arguments.parameters, "there is no new contribution"});
  } else {
    flaws = after_contribution(std::move(flaws), prover::systems::Phase::key, false);
  }
  warn_of(arguments.out, flaws);
  for (const trusted_setup::TranscriptHash& hash : added) {
    cli::say_as_zkp(out.messages(), {hash_text("Contribution Hash: ", hash)});
  }
  return {};
}

struct ArkworksImportArguments {
  std::string key, out, r1cs;
};

base::Status import_key_arkworks(const ArkworksImportArguments& arguments,
                                 const cli::Environment& environment) {
  std::vector inputs{arguments.key};
  if (!arguments.r1cs.empty()) inputs.push_back(arguments.r1cs);
  ZKP_TRY(auto out,
          cli::OutputFiles::open({{arguments.out, Kind::zkey}}, inputs, environment.stop));
  ZKP_TRY(const auto key, UserFile::open(arguments.key, Kind::arkworks_proving_key));
  std::optional<UserFile> r1cs;
  if (!arguments.r1cs.empty()) {
    ZKP_TRY(r1cs, UserFile::open(arguments.r1cs, Kind::r1cs));
  }
  cli::ProgressLine progress("import");
  ZKP_TRY(
      const base::Bytes zkey,
      about_inputs(
          {{base::Subject::zkey, arguments.key}, {base::Subject::r1cs, arguments.r1cs}},
          tools_of_file(key.bytes())
              .import_arkworks_key(key.bytes(), r1cs ? std::optional(r1cs->bytes()) : std::nullopt,
                                   watched_job(environment, progress))));
  progress.end();
  warn_of(arguments.key, flaws_of(arguments.key, {.zkey = zkey}));
  return out.save({base::ByteView(zkey)});
}

}  // namespace

void add_key_exchange_commands(CLI::App& zkey, cli::Chosen& chosen) {
  CLI::App& exports = *zkey.get_subcommand("export");
  cli::add_command<KeyExportArguments>(
      exports, chosen, "json", "Write all numbers and points of a Groth16 key, as JSON",
      [](CLI::App& command, KeyExportArguments& arguments) {
        arguments = {"circuit_final.zkey", "circuit_final.zkey.json"};
        cli::add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
        cli::add_file_argument(command, "out", arguments.out, "JSON file to write");
      },
      export_key_json);
  cli::add_command<KeyExportArguments>(
      exports, chosen, "bellman", "Write a Groth16 key in the format of bellman, for a contributor",
      [](CLI::App& command, KeyExportArguments& arguments) {
        arguments.out = "circuit.mpcparams";
        command.add_option("zkey", arguments.zkey, "Proving key (.zkey)")->required();
        cli::add_file_argument(command, "out", arguments.out, "Parameters to write");
        add_insecure_setup_option(command, arguments.allow_insecure_setup);
      },
      export_key_bellman);
  cli::add_command<BellmanContributeArguments>(
      *cli::add_command_group(zkey, "bellman",
                              "Contribute to a Groth16 key in the format of bellman"),
      chosen, "contribute", "Add a contribution with a random secret, which is then deleted",
      [](CLI::App& command, BellmanContributeArguments& arguments) {
        declare_curve(command, arguments.curve);
        command.add_option("in", arguments.in, "Parameters from `zkey export bellman`")->required();
        cli::add_file_argument(command, "out", arguments.out,
                               "Response to write (default: `in` with the extension .response)");
        declare_entropy(command, arguments.entropy);
      },
      contribute_bellman);
  CLI::App& imports =
      *cli::add_command_group(zkey, "import", "Import keys and contributions of other programs");
  cli::add_command<ArkworksImportArguments>(
      imports, chosen, "arkworks", "Convert a proving key of arkworks into a .zkey",
      [](CLI::App& command, ArkworksImportArguments& arguments) {
        command.add_option("key", arguments.key, "Proving key of arkworks, or .arkzkey")
            ->required();
        command.add_option("out", arguments.out, "Key to write (.zkey)")->required();
        command.add_option("--r1cs", arguments.r1cs,
                           "The circuit's constraints, which a key without matrices needs");
      },
      import_key_arkworks);
  cli::add_command<BellmanImportArguments>(
      imports, chosen, "bellman",
      "Check and take over the contributions of a response; `zkey verify` checks all its points",
      [](CLI::App& command, BellmanImportArguments& arguments) {
        command.add_option("zkey", arguments.zkey, "Key that was exported (.zkey)")->required();
        command.add_option("response", arguments.parameters, "Parameters with new contributions")
            ->required();
        command.add_option("out", arguments.out, "Key to write (.zkey)")->required();
        command.add_option("-n,--name", arguments.name,
                           "Name of the contributor; published in the key");
      },
      import_key_bellman);
}

}  // namespace zkp::apps
