// The command `zkp export`, which writes keys and proofs in the bytes of other chains, and keys for pages.
#include <string>
#include <vector>

#include <fmt/format.h>

#include "apps/zkp/export/web_export.h"
#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/calldata.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/files.h"
#include "apps/zkp/shared/files_to_verify.h"
#include "apps/zkp/shared/key_warnings.h"
#include "base/hex.h"
#include "base/json/json_text.h"
#include "base/os/folder.h"
#include "base/result.h"
#include "prover/circom/formats/generic/json_kind.h"
#include "prover/engine/systems.h"
#include "prover/tools/chains/export.h"

namespace zkp::apps {
namespace {

namespace chains = prover::tools::chains;

base::Error wrong_arguments(const std::string& message) {
  return base::Error{base::ErrorCode::invalid_argument, message}.with(
      base::Reason::wrong_arguments);
}

// The input of `zkp export`, and the files that each part has come from.
struct ExportFiles {
  prover::tools::chains::Documents documents;
  std::string key_path, proof_path, signals_path;
};

// One of the three parts of the input.
struct ExportPart {
  const char* name;
  std::string path = {};
  std::optional<std::string> json = {};

  base::Status set(const std::string& new_path, std::string_view new_json) {
    if (json) {
      return wrong_arguments(fmt::format("{} and {} both have {}: want one", path, new_path, name));
    }
    path = new_path;
    json = new_json;
    return {};
  }
};

struct ExportParts {
  ExportPart key = {"a key"}, proof = {"a proof"}, signals = {"public signals"};
  std::string signals_of_proof;  // The signals in the file of the proof, if it has any.
  bool has_key_beside_proof = false;
  bool allows_insecure = false;

  base::Status set_key(const std::string& path, std::string_view json, base::ByteView zkey = {}) {
    ZKP_CHECK(key.set(path, json));
    ZKP_CHECK(require_safe_key(path,
                               tools::for_verdict({.zkey = zkey, .verification_key_json = json}),
                               prover::systems::KeyUse::verifier, allows_insecure));
    return {};
  }
};

bool is_zkey(const std::string& path) {
  // Looking at the start of a pipe would consume it.
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return false;
  const auto kind = files::kind_of_file(path);
  return kind.ok() && files::serves_as(*kind, Kind::zkey);
}

base::Status read_zkey(const std::string& path, ExportParts& parts) {
  ZKP_TRY(const auto file, UserFile::open(path, Kind::zkey));
  ZKP_TRY_FILE(const std::string json, path,
               prover::engine::system_of_key(file.bytes()).verification_key_json(file.bytes()));
  return parts.set_key(path, json, file.bytes());
}

base::Status read_json(const std::string& path, ExportParts& parts) {
  ZKP_TRY(const std::string text, read_as_json(path, base::Subject::none));
  const auto document = base::parse_json(text);
  if (!document.ok()) return about_file(path, document.error().with(base::Reason::malformed));
  const prover::circom::JsonFacts facts = prover::circom::json_facts_of(*document);
  if (facts.kind == prover::circom::JsonKind::list) return parts.signals.set(path, text);
  if (facts.kind == prover::circom::JsonKind::verification_key) return parts.set_key(path, text);
  ZKP_TRY_FILE(const auto found, path, find_proof(text));
  if (!found) {
    return about_file(
        path,
        {base::ErrorCode::invalid_argument,
         fmt::format("want a verification key, a proof or public signals in snarkjs' JSON, got {}",
                     facts.description),
         base::Reason::wrong_file});
  }
  for (const char* member : {"vk", "vkey", "verificationKey", "verification_key"}) {
    const auto key = document->find(member);
    if (key != document->end() && key->is_object()) parts.has_key_beside_proof = true;
  }
  parts.signals_of_proof = found->public_signals_json;
  return parts.proof.set(path, found->proof_json);
}

// Converters write the signals both beside the proof and into a file of their own.
base::Status add_signals_of_proof(ExportParts& parts) {
  if (parts.signals_of_proof.empty() || !parts.proof.json) return {};
  if (parts.signals.json) {
    const prover::engine::Curve& curve = prover::engine::curve_of_json(*parts.proof.json);
    ZKP_TRY_FILE(const auto own, parts.signals.path,
                 curve.normalize_public_signals(*parts.signals.json));
    const auto beside = curve.normalize_public_signals(parts.signals_of_proof);
    if (beside.ok() && *beside == own) return {};
    return wrong_arguments(fmt::format("{} and {} have different public signals",
                                       parts.signals.path, parts.proof.path));
  }
  return parts.signals.set(parts.proof.path, parts.signals_of_proof);
}

// Reads files in any order, and tells them apart by their content. A key is a .zkey or a
// verification key. A proof and its signals are two files, or one (see find_proof()). Fails with
// the reason `wrong_arguments` if a part is there twice, or only one of a proof and its signals.
// Fails like require_safe_key() for an unsafe key. REQUIRES: `paths` is not empty.
base::Result<ExportFiles> read_export_files(const std::vector<std::string>& paths,
                                            bool allows_insecure) {
  ExportParts parts{.signals_of_proof = {}, .allows_insecure = allows_insecure};
  for (const std::string& path : paths) {
    ZKP_CHECK(is_zkey(path) ? read_zkey(path, parts) : read_json(path, parts));
  }
  ZKP_CHECK(add_signals_of_proof(parts));
  const ExportPart &key = parts.key, &proof = parts.proof, &signals = parts.signals;
  // Whoever has made the proof may also have chosen that key.
  if (parts.has_key_beside_proof && !key.json) {
    cli::warn(
        {proof.path,
         "its key is ignored, so the proof is not verified. Give the key in a file of its own"});
  }
  ExportFiles files = {{key.json, {}}, key.path, proof.path, signals.path};
  if (proof.json && signals.json) {
    files.documents.proof = {.proof_json = *proof.json, .public_signals_json = *signals.json};
  } else if (proof.json || signals.json) {
    const auto [given, missing] = proof.json ? std::tie(proof, signals) : std::tie(signals, proof);
    return wrong_arguments(
        fmt::format("{} has {}: want a file with {} too", given.path, given.name, missing.name));
  }
  return files;
}

constexpr std::string_view kWebTarget = "web";

struct ChainExportArguments {
  std::string target, folder, base_url;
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

base::Status export_for_chain(ChainExportArguments arguments, const cli::Environment& environment) {
  if (arguments.target == kWebTarget) {
    if (!arguments.options.empty())
      return wrong_arguments("the options for points are only for chains");
    return export_for_web(arguments.files, arguments.folder, arguments.base_url, environment);
  }
  for (std::string& path : arguments.files)
    ZKP_CHECK(resolve_name(path, &project::BuiltFiles::development_key, environment));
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
      app, chosen, "export",
      "Write a compact Groth16 key for pages, or print a key and a proof for another chain",
      [](CLI::App& command, ChainExportArguments& arguments) {
        command.add_option("--for", arguments.target, "web, or one of " + chains::target_names())
            ->type_name("TARGET")
            ->required()
            ->check([](const std::string& name) {
              const auto target = chains::target_named(name);
              return target.ok() || name == kWebTarget ? "" : target.error().message;
            });
        command
            .add_option("files", arguments.files,
                        "A key (JSON or .zkey), a proof and its public signals, or all three, in "
                        "any order. One file may have both a proof and its signals, as a task "
                        "or the result of fullProve has. - is standard input. For the web: a .zkey "
                        "and its .wasm, or a circuit's name")
            ->type_name("FILE")
            ->check(cli::refuse_empty)
            ->capture_default_str();
        command
            .add_option("--output", arguments.folder,
                        "Also write the bytes to verification_key.bin, proof.bin and public.bin in "
                        "this folder. For the web: the folder for its files")
            ->type_name("FOLDER")
            ->check(cli::refuse_empty);
        command
            .add_option("--base-url", arguments.base_url,
                        "For the web: where pages find that folder, such as /circuits")
            ->type_name("URL");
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
