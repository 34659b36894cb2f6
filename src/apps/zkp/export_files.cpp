#include "apps/zkp/export_files.h"

#include <fmt/format.h>

#include "apps/zkp/calldata.h"
#include "apps/zkp/files.h"
#include "apps/zkp/key_warnings.h"
#include "base/json/json_text.h"
#include "prover/engine/systems.h"

namespace zkp::apps {
namespace {

base::Error wrong_arguments(const std::string& message) {
  return base::Error{base::ErrorCode::invalid_argument, message}.with(
      base::Reason::wrong_arguments);
}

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
};

bool is_zkey(const std::string& path) {
  // Looking at the start of a pipe would consume it.
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return false;
  const auto kind = files::kind_of_file(path);
  return kind.ok() && *kind == Kind::zkey;
}

base::Status read_zkey(const std::string& path, ExportParts& parts) {
  ZKP_TRY(const auto file, UserFile::open(path, Kind::zkey));
  ZKP_TRY_FILE(const std::string json, path,
               prover::engine::system_of_key(file.bytes()).verification_key_json(file.bytes()));
  warn_of(path, flaws_of(path, {.zkey = file.bytes()}));
  return parts.key.set(path, json);
}

base::Status read_json(const std::string& path, ExportParts& parts) {
  ZKP_TRY(const auto file, UserFile::open(path, Kind::json));
  const auto document = base::parse_json(file.text());
  if (!document.ok()) return about_file(path, document.error().with(base::Reason::malformed));
  const auto has_any = [&](std::initializer_list<const char*> names) {
    return std::ranges::any_of(names, [&](const char* name) { return document->contains(name); });
  };
  if (document->is_array()) return parts.signals.set(path, file.text());
  if (has_any({"pi_a", "Wxi", "polynomials"})) return parts.proof.set(path, file.text());
  if (has_any({"IC", "X_2"})) {
    // An error in the key is reported when it is exported.
    const auto flaws = prover::engine::find_flaws({.verification_key_json = file.text()});
    if (flaws.ok()) warn_of(path, *flaws);
    return parts.key.set(path, file.text());
  }
  if (const Json answer = Json::parse(file.text(), nullptr, false); is_task(answer)) {
    ZKP_TRY_FILE(const statement::Proof proof, path, proof_in_task(answer));
    ZKP_CHECK(parts.proof.set(path, proof.proof_json));
    return parts.signals.set(path, proof.public_signals_json);
  }
  return about_file(path, base::Error{base::ErrorCode::invalid_argument,
                                      "want a verification key, a proof, a list of public "
                                      "signals or a task, got other JSON"}
                              .with(base::Reason::wrong_file));
}

}  // namespace

base::Result<ExportFiles> read_export_files(const std::vector<std::string>& paths) {
  ExportParts parts;
  for (const std::string& path : paths) {
    ZKP_CHECK(is_zkey(path) ? read_zkey(path, parts) : read_json(path, parts));
  }
  auto& [key, proof, signals] = parts;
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

}  // namespace zkp::apps
