#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include <CLI/CLI.hpp>

#include "base/result.h"
#include "services/input_seal/shared_key.h"

// The keys for private inputs (docs/decisions/0019). `zkp certs` puts them beside the certificates of
// the nodes that need them.
namespace zkp::apps {

inline constexpr const char* kInputsPrivateFile = "inputs-private.pem";  // workers
inline constexpr const char* kInputsPublicFile = "inputs-public.pem";    // gateways
inline constexpr const char* kFingerprintFile = "fingerprint.key";       // gateways
inline constexpr const char* kSharedKeyFile = "inputs.key";              // of release 1

// A setting for a key: its value is a file.
struct KeySetting {
  std::string name;          // such as "inputs-public-key"
  std::string default_file;  // in the folder of certificates
  std::string file = {};
};

void add_key_setting(CLI::App& app, KeySetting& key, const std::string& description);

// The file of a key. `certificates` is the value of --certificates. invalid_argument if neither is
// set.
base::Result<std::filesystem::path> file_of(const KeySetting& key, const std::string& certificates);

// --inputs-key. `use` is for the help: what this program does with it.
void add_shared_key_setting(CLI::App& app, std::string& file, const std::string& use);
// nullopt if `file` is empty.
base::Result<std::optional<services::SharedKey>> read_shared_key(const std::string& file);

}  // namespace zkp::apps
