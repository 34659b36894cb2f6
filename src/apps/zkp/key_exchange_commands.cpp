// zkp zkey export json | export bellman | bellman contribute | import bellman: keys of Groth16 in other
// formats. Arguments are in the order of snarkjs.
#include <filesystem>
#include <variant>

#include <fmt/format.h>

#include "apps/zkp/ceremony_report.h"
#include "apps/zkp/commands.h"
#include "apps/zkp/key_warnings.h"
#include "apps/zkp/powersoftau_run.h"
#include "apps/zkp/streamed_output.h"
#include "cli/output/voice.h"
#include "files/unpack.h"
#include "prover/systems/groth16/ceremony/bellman.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey_json.h"

namespace zkp::apps {
namespace {

namespace ceremony = prover::ceremony;
namespace groth16 = prover::groth16;

struct KeyExportArguments {
  std::string zkey, out;
};

base::Status export_key_json(const KeyExportArguments& arguments, const Environment& environment) {
  ZKP_TRY(auto out,
          OutputFiles::open({{arguments.out, Kind::json}}, {arguments.zkey}, environment.stop));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.zkey, Kind::zkey));
  ZKP_TRY_FILE(const auto key, arguments.zkey, groth16::ZkeyLayout::parse(zkey.bytes()));
  warn_if_unsafe(arguments.zkey, {.zkey = zkey.bytes()});
  return save_streamed(out, {{base::Subject::zkey, arguments.zkey}}, environment,
                       [&](const base::Append& append) { return write_zkey_json(key, append); });
}

// Leaves out the flaws that the next contribution repairs.
void warn_of_lasting_flaws(const std::string& path, const prover::safety::Evidence& evidence) {
  warn_of(path, after_contribution(flaws_of(path, evidence), prover::safety::Phase::key, false));
}

base::Status export_key_bellman(const KeyExportArguments& arguments,
                                const Environment& environment) {
  ZKP_TRY(auto out, OutputFiles::open({{arguments.out}}, {arguments.zkey}, environment.stop));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.zkey, Kind::zkey));
  ZKP_TRY_FILE(const auto key, arguments.zkey, groth16::ZkeyLayout::parse(zkey.bytes()));
  warn_of_lasting_flaws(arguments.zkey, {.zkey = zkey.bytes()});
  ProgressLine progress("export");
  return save_streamed(
      out, {{base::Subject::zkey, arguments.zkey}}, environment, [&](const base::Append& append) {
        return ceremony::export_bellman(key, append, watched_job(environment, progress));
      });
}

struct BellmanFile {
  std::variant<base::MappedFile, UserFile> content;
  ceremony::BellmanLayout layout;
};

// The format has no magic bytes, and may begin like any other. So its own reader gets the first look.
base::Result<BellmanFile> open_bellman_file(const std::string& path) {
  std::error_code missing;
  if (path != "-" && std::filesystem::is_regular_file(path, missing)) {
    ZKP_TRY(auto file, base::MappedFile::open(path));
    auto layout = ceremony::BellmanLayout::parse(file.bytes());
    if (layout.ok()) return BellmanFile{std::move(file), *std::move(layout)};
    if (const Kind kind = files::kind_of_content(file.bytes()); kind != Kind::unknown) {
      return about_file(
          path, base::Error{base::ErrorCode::invalid_argument,
                            fmt::format("want parameters from `zkey export bellman`, got {}",
                                        files::describe(kind))}
                    .with(base::Reason::wrong_file));
    }
  }
  ZKP_TRY(auto file, UserFile::open(path, Kind::unknown));
  ZKP_TRY_FILE(auto layout, path, ceremony::BellmanLayout::parse(file.bytes()));
  return BellmanFile{std::move(file), std::move(layout)};
}

struct BellmanContributeArguments {
  std::string curve, in, out, entropy;
};

base::Status contribute_bellman(const BellmanContributeArguments& arguments,
                                const Environment& environment) {
  ZKP_CHECK(check_curve_name(arguments.curve));
  const std::string path =
      arguments.out.empty() ? with_extension(arguments.in, "response") : arguments.out;
  // The response may replace the parameters: it has all their contributions.
  ZKP_TRY(auto out, OutputFiles::open({{path}}, {}, environment.stop));
  ZKP_TRY(const BellmanFile parameters,
          about(base::Subject::mpcparams, open_bellman_file(arguments.in)));
  ZKP_TRY_FILE(const auto key, arguments.in, ceremony::read_bellman_key(parameters.layout));
  warn_of_lasting_flaws(arguments.in, {.verification_key_json = write_verification_key_json(key)});
  ceremony::ChaCha generator = ceremony::generator_of(environment.random, arguments.entropy);
  ProgressLine progress("contribute");
  ceremony::TranscriptHash hash{};
  const auto write = [&](const base::Append& append) -> base::Status {
    ZKP_TRY(hash, ceremony::contribute_to_bellman(parameters.layout, generator, append,
                                                  watched_job(environment, progress)));
    return {};
  };
  ZKP_CHECK(save_streamed(
      out, {{base::Subject::mpcparams, arguments.in}, {base::Subject::zkey, arguments.in}},
      environment, write));
  progress.end();
  report_hash("circuit", parameters.layout.contributions.circuit_hash);
  report_hash("contribution", hash);
  say_as_zkp(out.messages(),
             {hash_text("Circuit Hash: ", parameters.layout.contributions.circuit_hash)});
  say(out.messages(), {hash_text("Contribution Hash: ", hash)});
  return {};
}

struct BellmanImportArguments {
  std::string zkey, parameters, out, name;
};

base::Status import_key_bellman(const BellmanImportArguments& arguments,
                                const Environment& environment) {
  // The new key may replace the old one: it has all its contributions.
  ZKP_TRY(auto out, OutputFiles::open({{arguments.out, Kind::zkey}}, {arguments.parameters},
                                      environment.stop));
  ZKP_TRY(const auto zkey, UserFile::open(arguments.zkey, Kind::zkey));
  ZKP_TRY_FILE(const auto key, arguments.zkey, groth16::ZkeyLayout::parse(zkey.bytes()));
  ZKP_TRY(const BellmanFile parameters,
          about(base::Subject::mpcparams, open_bellman_file(arguments.parameters)));
  ProgressLine progress("import");
  std::vector<ceremony::KeyContribution> added;
  const auto write = [&](const base::Append& append) -> base::Status {
    ZKP_TRY(added, ceremony::import_bellman(key, parameters.layout, arguments.name, append,
                                            watched_job(environment, progress)));
    return {};
  };
  ZKP_CHECK(save_streamed(
      out,
      {{base::Subject::zkey, arguments.zkey}, {base::Subject::mpcparams, arguments.parameters}},
      environment, write));
  progress.end();
  prover::safety::Flaws flaws = flaws_of(arguments.zkey, {.zkey = zkey.bytes()});
  if (added.empty()) {
    warn({arguments.parameters, "there is no new contribution"});
  } else {
    flaws = after_contribution(std::move(flaws), prover::safety::Phase::key, false);
  }
  warn_of(arguments.out, flaws);
  for (const ceremony::KeyContribution& contribution : added) {
    say_as_zkp(out.messages(), {hash_text("Contribution Hash: ", hash_of(contribution))});
  }
  return {};
}

}  // namespace

void add_key_exchange_commands(CLI::App& zkey, Chosen& chosen) {
  CLI::App& exports = *zkey.get_subcommand("export");
  add_command<KeyExportArguments>(
      exports, chosen, "json", "All numbers and points of a Groth16 key, as JSON",
      [](CLI::App& command, KeyExportArguments& arguments) {
        arguments = {"circuit_final.zkey", "circuit_final.zkey.json"};
        add_file_argument(command, "zkey", arguments.zkey, "Proving key (.zkey)");
        add_file_argument(command, "out", arguments.out, "JSON file to write");
      },
      export_key_json);
  add_command<KeyExportArguments>(
      exports, chosen, "bellman", "A Groth16 key in the format of bellman, for a contributor",
      [](CLI::App& command, KeyExportArguments& arguments) {
        arguments.out = "circuit.mpcparams";
        command.add_option("zkey", arguments.zkey, "Proving key (.zkey)")->required();
        add_file_argument(command, "out", arguments.out, "Parameters to write");
      },
      export_key_bellman);
  add_command<BellmanContributeArguments>(
      *add_command_group(zkey, "bellman", "Parameters in the format of bellman"), chosen,
      "contribute", "Add a contribution with a random secret, which is then deleted",
      [](CLI::App& command, BellmanContributeArguments& arguments) {
        command.add_option("curve", arguments.curve, "bn128")->required();
        command.add_option("in", arguments.in, "Parameters from `zkey export bellman`")->required();
        add_file_argument(command, "out", arguments.out,
                          "Response to write (default: `in` with the extension .response)");
        command
            .add_option("-e,--entropy", arguments.entropy,
                        "Any text; hashed together with random bytes of the operating system")
            ->envname("ZKP_ENTROPY");
      },
      contribute_bellman);
  add_command<BellmanImportArguments>(
      *add_command_group(zkey, "import", "Import contributions"), chosen, "bellman",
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
