#include "cluster/settings/key_file.h"

#include <fmt/format.h>

#include "cli/program/program.h"

namespace zkp::cluster::settings {

void add_key_setting(CLI::App& app, KeySetting& key, const std::string& description) {
  cli::add_setting(app, key.name, key.file,
                   fmt::format("{} (default: {} in --certificates)", description, key.default_file))
      ->check(CLI::ExistingFile);
}

base::Result<std::filesystem::path> file_of(const KeySetting& key,
                                            const std::string& certificates) {
  if (!key.file.empty()) return std::filesystem::path(key.file);
  if (!certificates.empty()) return std::filesystem::path(certificates) / key.default_file;
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("want --{}, or --certificates with a folder that has {}; got neither. In a "
                  "cluster of data format 1, give its --inputs-key to all gateways and workers",
                  key.name, key.default_file)};
}

void add_shared_key_setting(CLI::App& app, std::string& file, const std::string& use) {
  cli::add_setting(app, "inputs-key", file,
                   "The key file of a cluster of data format 1, mode 0600. " + use);
}

base::Result<std::optional<SharedKey>> read_shared_key(const std::string& file) {
  std::optional<SharedKey> key;
  if (file.empty()) return key;
  ZKP_TRY(key, SharedKey::read_file(file));
  return key;
}

}  // namespace zkp::cluster::settings
