#include "apps/zkp/export/web_export.h"

#include <fmt/format.h>

#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/key_warnings.h"
#include "apps/zkp/shared/witness_files.h"
#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/os/file_calls.h"
#include "prover/engine/stale_key.h"

namespace zkp::apps {
namespace {

struct WebFiles {
  std::string name, zkey, wasm;
};

base::Result<WebFiles> choose_web_files(const std::vector<std::string>& paths,
                                        const cli::Environment& environment) {
  if (paths.size() == 1) {
    ZKP_TRY(const auto circuit, build_if_named(paths[0], Needed::key, environment));
    if (circuit)
      return WebFiles{circuit->name, circuit->key().string(), circuit->built.wasm.string()};
  }
  WebFiles files;
  for (const std::string& path : paths) {
    ZKP_TRY(const Kind kind, files::kind_of_file(path));
    (files::serves_as(kind, Kind::wasm) ? files.wasm : files.zkey) = path;
  }
  if (files.zkey.empty() || paths.size() != (files.wasm.empty() ? 1U : 2U)) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "want a .zkey and its .wasm, or the name of a circuit",
                       base::Reason::wrong_arguments};
  }
  const std::string name = std::filesystem::path(files.zkey).filename().string();
  files.name = name.substr(0, name.rfind(".zkey"));
  return files;
}

base::Status check_fits_program(const WebFiles& files, base::ByteView zkey, const UserFile& wasm) {
  namespace engine = prover::engine;
  ZKP_TRY_FILE(const auto key, files.zkey,
               engine::load_key(zkey, 0, {}, engine::PointCheck::skipped));
  ZKP_TRY_FILE(const auto program, files.wasm, read_program(wasm));
  return about_file(files.wasm, engine::check_one_circuit(*key, *program));
}

}  // namespace

base::Status export_for_web(const std::vector<std::string>& paths,
                            const std::filesystem::path& folder, const std::string& base_url,
                            const cli::Environment& environment) {
  ZKP_TRY(const WebFiles files, choose_web_files(paths, environment));
  ZKP_TRY(const auto zkey, UserFile::open(files.zkey, Kind::zkey));
  std::optional<UserFile> wasm;
  if (!files.wasm.empty()) {
    ZKP_TRY(wasm, UserFile::open(files.wasm, Kind::wasm));
    ZKP_CHECK(check_fits_program(files, zkey.bytes(), *wasm));
  }
  if (const auto r1cs = prover::engine::find_r1cs_of(files.wasm.empty() ? files.zkey : files.wasm))
    ZKP_CHECK(about_file(files.zkey, prover::engine::refuse_stale_key(zkey.bytes(), *r1cs,
                                                                      logging_job(environment))));
  ZKP_TRY_FILE(const base::Bytes compact, files.zkey,
               tools_of_file(zkey.bytes()).write_compact_key(zkey.bytes()));
  warn_of(files.zkey, flaws_of(files.zkey, {.zkey = zkey.bytes()}));

  std::vector<cli::Output> outputs;
  std::vector<base::ByteView> contents;
  nlohmann::ordered_json pins;
  const auto add = [&](const std::string& extension, Kind kind, base::ByteView bytes) {
    const std::string name = files.name + ".web." + extension;
    outputs.push_back({(folder / name).lexically_normal().string(), kind});
    contents.push_back(bytes);
    pins[extension] = {
        {"url", base_url + (base_url.empty() || base_url.ends_with('/') ? "" : "/") + name},
        {"sha256", base::to_hex(base::sha256(bytes))}};
  };
  add("zkey", Kind::zkey, compact);
  if (wasm) add("wasm", Kind::wasm, wasm->bytes());
  cli::report("files", pins);
  const std::string text =
      pins.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  add("json", Kind::json, base::as_bytes(text));

  std::error_code error;
  if (!folder.empty())
    std::filesystem::create_directories(folder, error);  // A web server must be able to read it.
  if (error) return base::file_error(folder, "make the folder", error.value());
  ZKP_TRY(auto out, cli::OutputFiles::open(outputs, paths, environment.stop));
  ZKP_CHECK(out.save(contents));
  if (!cli::has_report()) fmt::print("{}", text);
  return {};
}

}  // namespace zkp::apps
