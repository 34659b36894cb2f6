// The command `zkp audit`.
#include <deque>
#include <filesystem>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/audit_output.h"
#include "apps/zkp/shared/circuit_check.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/files_to_verify.h"
#include "base/json/json_text.h"
#include "prover/circom/formats/generic/json_kind.h"
#include "prover/tools/solidity/bytecode.h"
#include "prover/tools/solidity/key_in_contract.h"

namespace zkp::apps {
namespace {

namespace audit = prover::tools::audit;
namespace solidity = prover::tools::solidity;

struct AuditArguments {
  std::vector<std::string> paths;
  std::string accepted;
  bool strict = false, trust_powers = false;
};

base::Error wrong_file(const std::string& path, const std::string& message) {
  return about_file(
      path, base::Error{base::ErrorCode::invalid_argument, message}.with(base::Reason::wrong_file));
}

// A long comment can hide a contract's pragma. JSON after a comment or a code fence goes to its
// reader, which says what to remove.
Kind kind_of_unknown_text(std::string_view text) {
  const solidity::SourceTokens tokens(text.substr(0, solidity::kMaxContractBytes));
  if (!tokens
           .find_all_of({"pragma solidity", "contract @ {", "contract @ is @ {",
                         "contract @ is @ ,", "library @ {"})
           .empty())
    return Kind::solidity;
  const auto has = [&](std::string_view word) { return text.contains(word); };
  return has("\"IC\"") || has("\"X_2\"") ? Kind::json : Kind::unknown;
}

base::Result<Kind> kind_to_audit(const std::string& path) {
  if (std::error_code none; path == "-" || std::filesystem::is_other(path, none)) {
    return wrong_file(path, "want a regular file, got a pipe or a device");
  }
  ZKP_TRY(const Kind kind, files::kind_of_file(path));
  if (kind != Kind::unknown) return kind;
  const auto file = UserFile::open(path, Kind::json);  // This takes any unknown text.
  return file.ok() ? kind_of_unknown_text(file->text()) : kind;
}

// The readers of keys would advise another order of the files, which makes no difference here.
base::Status refuse_proof_or_list(const audit::AuditedFile& file) {
  using prover::circom::JsonKind;
  const auto document = base::parse_json(base::as_text(file.bytes));
  if (!document.ok()) return {};
  const JsonKind kind = prover::circom::json_facts_of(*document).kind;
  if (kind == JsonKind::verification_key || kind == JsonKind::other) return {};
  return wrong_file(file.name,
                    fmt::format("want a verification key, got {}: leave it out, because an audit "
                                "reads neither proofs nor signals",
                                kind == JsonKind::list ? "a list" : "a proof"))
      .with(base::Reason::wrong_file, base::Subject::verification_key);
}

base::Status add_file(audit::AuditedFile file, Kind kind, audit::AuditedFiles& files) {
  const auto only = [&](std::optional<audit::AuditedFile>& place) -> base::Status {
    if (place) {
      return wrong_file(file.name, fmt::format("{} is {} too: give the files of one circuit",
                                               place->name, files::describe(kind)));
    }
    place = file;
    return {};
  };
  if (kind == Kind::r1cs) return only(files.r1cs);
  if (kind == Kind::ptau) return only(files.ptau);
  if (kind == Kind::sym) return only(files.sym);
  if (files::serves_as(kind, Kind::wasm)) return only(files.wasm);
  if (files::serves_as(kind, Kind::zkey)) kind = Kind::zkey;
  if (kind != Kind::zkey && kind != Kind::json && kind != Kind::solidity) {
    return wrong_file(file.name, fmt::format("want a .zkey, a key in JSON, Solidity, bytecode, an "
                                             ".r1cs, a .ptau, a .sym or a .wasm, got {}",
                                             files::describe(kind)));
  }
  if (kind == Kind::json) ZKP_CHECK(refuse_proof_or_list(file));
  (kind == Kind::zkey   ? files.zkeys
   : kind == Kind::json ? files.verification_keys
                        : files.contracts)
      .push_back(std::move(file));
  return {};
}

// Returns the curve of the first key. Files of another curve then fail when they are read.
const prover::engine::Curve& curve_to_audit(const audit::AuditedFiles& files) {
  namespace engine = prover::engine;
  if (!files.zkeys.empty()) return engine::curve_of_file(files.zkeys.front().bytes);
  if (!files.verification_keys.empty()) {
    return engine::curve_of_json(base::as_text(files.verification_keys.front().bytes));
  }
  if (!files.contracts.empty() &&
      files.contracts.front().bytes.size() <= solidity::kMaxContractBytes) {
    const auto key =
        key_in_contract(solidity::SourceTokens(base::as_text(files.contracts.front().bytes)));
    if (key.ok()) return engine::curve_of_json(*key);
  }
  const std::optional<audit::AuditedFile>& other = files.r1cs ? files.r1cs : files.ptau;
  return other ? engine::curve_of_file(other->bytes) : engine::default_curve();
}

// Opens a text with the bytecode of a contract, and returns nothing for any other file.
std::optional<UserFile> open_bytecode(const std::string& path) {
  if (std::error_code none; !std::filesystem::is_regular_file(path, none)) return std::nullopt;
  auto file = UserFile::open(path, Kind::json);
  if (!file.ok() || file->bytes().size() > solidity::kMaxContractBytes ||
      !solidity::Bytecode::parse(file->text()))
    return std::nullopt;
  return *std::move(file);
}

// A path without a dot at its beginning is one from the project's folder, or one of a package.
std::optional<std::string> find_import(const audit::AuditedFile& contract) {
  namespace fs = std::filesystem;
  const std::string_view path =
      solidity::SourceTokens(base::as_text(contract.bytes)).imported_path();
  std::error_code missing;
  for (fs::path folder = fs::absolute(contract.name, missing).lexically_normal();
       !path.empty() && folder.has_relative_path();) {
    folder = folder.parent_path();
    for (const fs::path& file : {folder / path, folder / "node_modules" / path}) {
      if (is_regular_file(file, missing)) return proximate(file, missing).string();
    }
    if (path.starts_with('.')) break;
  }
  return std::nullopt;
}

// Replaces the name of a project's circuit by its files.
base::Status expand_name(AuditArguments& arguments, const cli::Environment& environment) {
  for (auto path = arguments.paths.begin(); path != arguments.paths.end(); ++path) {
    ZKP_TRY(const auto circuit, build_if_named(*path, Needed::key, environment));
    if (!circuit) continue;
    const project::BuiltFiles& built = circuit->built;
    arguments.paths.insert(
        arguments.paths.erase(path),
        {circuit->key().string(), built.r1cs.string(), built.sym.string(), built.wasm.string()});
    if (std::error_code missing; exists(built.contract, missing))
      arguments.paths.push_back(built.contract.string());
    if (arguments.accepted.empty()) arguments.accepted = circuit->accepted.string();
    break;
  }
  return {};
}

base::Result<audit::Report> audit_paths(AuditArguments arguments,
                                        const cli::Environment& environment) {
  ZKP_CHECK(expand_name(arguments, environment));
  std::vector<UserFile> opened;
  std::deque<std::string> converted;
  std::vector<std::string> of_other_provers;
  audit::AuditedFiles files;
  std::set<std::filesystem::path> seen;
  for (const std::string& path : arguments.paths) {
    if (!seen.insert(std::filesystem::path(path).lexically_normal()).second) continue;
    if (auto code = open_bytecode(path)) {
      files.bytecodes.push_back({path, opened.emplace_back(*std::move(code)).bytes()});
      continue;
    }
    ZKP_TRY(auto foreign, read_foreign_key(path));
    if (foreign) {
      const std::string& json = converted.emplace_back(*std::move(foreign));
      files.verification_keys.push_back({path, base::as_bytes(json)});
      of_other_provers.push_back(path);
      continue;
    }
    ZKP_TRY(const Kind kind, kind_to_audit(path));
    ZKP_TRY(UserFile file, UserFile::open(path, kind));
    ZKP_CHECK(add_file({path, file.bytes()}, kind, files));
    opened.push_back(std::move(file));
  }
  for (const audit::AuditedFile& contract : files.contracts) {
    const auto path = find_import(contract);
    if (!path) continue;
    ZKP_TRY(UserFile file, UserFile::open(*path, Kind::solidity));
    files.imports[contract.name] = {*path, opened.emplace_back(std::move(file)).bytes()};
  }
  cli::ProgressLine progress("audit");
  ZKP_TRY(
      audit::Report report,
      tools_of(curve_to_audit(files))
          .audit(files, {.trusts_powers = arguments.trust_powers, .is_strict = arguments.strict},
                 watched_job(environment, progress)));
  if (files.r1cs) {
    const FilesToCheck circuit{.r1cs = files.r1cs->name,
                               .sym = files.sym ? files.sym->name : "",
                               .accepted = arguments.accepted};
    ZKP_CHECK(
        audit_circuit(circuit, files.r1cs->bytes, watched_job(environment, progress), report));
  }
  for (const std::string& path : of_other_provers) {
    if (!files.zkeys.empty()) break;
    report.not_checked.push_back(
        fmt::format("Whether {} comes from a ceremony. Whoever runs the setup of arkworks or gnark "
                    "alone can forge proofs.",
                    path));
  }
  return report;
}

}  // namespace

void add_audit_command(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<AuditArguments>(
      app, chosen, "audit",
      "Look for known flaws in circuits, keys and verifiers; exit status 1 if there are any, and 2 "
      "if a file "
      "cannot be read",
      [](CLI::App& command, AuditArguments& arguments) {
        command
            .add_option("files", arguments.paths,
                        "Of one circuit, in any order: .zkey, verification key, Solidity verifier, "
                        "deployed bytecode, .r1cs, .ptau, .sym, .wasm, or its name in a project")
            ->type_name("FILE")
            ->required();
        command.add_flag("--strict", arguments.strict,
                         "Also fail because of a warning, a missing file, or a contract that zkp "
                         "did not export");
        add_accepted_option(command, arguments.accepted);
        command.add_flag("--trust-ptau", arguments.trust_powers,
                         "Do not verify the powers of tau, which takes long for a large file");
      },
      [&chosen](const AuditArguments& arguments, const cli::Environment& environment) {
        return give_verdict(audit_paths(arguments, environment), arguments.strict, chosen);
      });
}

}  // namespace zkp::apps
