// The command `zkp export`, which writes keys and proofs in the bytes of other chains.
#include <fmt/format.h>

#include "apps/zkp/export/export_files.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/files.h"
#include "apps/zkp/shared/key_warnings.h"
#include "base/hex.h"
#include "base/os/folder.h"

namespace zkp::apps {
namespace {

namespace chains = prover::tools::chains;

struct ChainExportArguments {
  std::string target, folder;
  std::string options;  // Each has a comma before it, as target_named() reads them.
  std::vector<std::string> files = {"verification_key.json", "public.json", "proof.json"};
  bool allow_insecure_setup = false;
};

// Writes the member "bytes" of each part of an export to a file of its own.
base::Status save_bytes(const nlohmann::ordered_json& exported,
                        const ChainExportArguments& arguments,
                        const cli::Environment& environment) {
  std::vector<cli::Output> outputs;
  std::vector<base::Bytes> contents;
  for (const auto& [part, name] : {std::pair("verification_key", "verification_key.bin"),
                                   {"proof", "proof.bin"},
                                   {"public_signals", "public.bin"}}) {
    if (!exported.contains(part)) continue;
    outputs.push_back({.path = (std::filesystem::path(arguments.folder) / name).string()});
    ZKP_TRY(contents.emplace_back(), base::from_hex(exported[part]["bytes"].get<std::string>()));
  }
  ZKP_CHECK(base::make_folder(arguments.folder));
  ZKP_TRY(auto out, cli::OutputFiles::open(outputs, arguments.files, environment.stop));
  return out.save({contents.begin(), contents.end()});
}

base::Status export_for_chain(const ChainExportArguments& arguments,
                              const cli::Environment& environment) {
  ZKP_TRY(const chains::Target target, chains::target_named(arguments.target + arguments.options));
  ZKP_TRY(const ExportFiles files,
          read_export_files(arguments.files, arguments.allow_insecure_setup));
  const prover::systems::VerifierOptions options{
      .kernels = environment.kernels, .random = environment.random, .is_for_one_proof = true};
  ZKP_TRY(const auto exported, about_inputs({{base::Subject::verification_key, files.key_path},
                                             {base::Subject::proof, files.proof_path},
                                             {base::Subject::public_signals, files.signals_path}},
                                            chains::export_for(target, files.documents, options)));
  if (!arguments.folder.empty()) ZKP_CHECK(save_bytes(exported, arguments, environment));
  cli::report("export", exported);
  if (!cli::has_report()) fmt::print("{}\n", exported.dump(1));
  return {};
}

}  // namespace

void add_export_command(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<ChainExportArguments>(
      app, chosen, "export", "Print a Groth16 key and proof in the bytes of another chain",
      [](CLI::App& command, ChainExportArguments& arguments) {
        command.add_option("--for", arguments.target, "One of " + chains::target_names())
            ->type_name("TARGET")
            ->required()
            ->check([](const std::string& name) {
              const auto target = chains::target_named(name);
              return target.ok() ? "" : target.error().message;
            });
        command
            .add_option("files", arguments.files,
                        "A key (JSON or .zkey), a proof and its public signals, or all three, in "
                        "any order. One file may have both a proof and its signals, as a task "
                        "or the result of fullProve has. - is standard input")
            ->type_name("FILE")
            ->check(cli::refuse_empty)
            ->capture_default_str();
        command
            .add_option("--output", arguments.folder,
                        "Also write the bytes to verification_key.bin, proof.bin and public.bin in "
                        "this folder")
            ->type_name("FOLDER")
            ->check(cli::refuse_empty);
        add_insecure_setup_option(command, arguments.allow_insecure_setup);
        for (const chains::TargetOption& option : chains::target_options()) {
          command
              .add_flag_callback(
                  fmt::format("--{}", option.name),
                  [&] { arguments.options.append(",").append(option.name); },
                  std::string(option.description))
              ->disable_flag_override();
        }
      },
      export_for_chain);
}

}  // namespace zkp::apps
