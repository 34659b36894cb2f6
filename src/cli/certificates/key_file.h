#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include <CLI/CLI.hpp>

#include "base/result.h"
#include "services/input_seal/shared_key.h"

// Finds the keys for private inputs (docs/decisions/0019). `zkp certs` puts each key beside the
// certificates of the nodes that need it.
namespace zkp::apps {

inline constexpr const char* kInputsPrivateFile = "inputs-private.pem";  // Workers have it.
inline constexpr const char* kInputsPublicFile = "inputs-public.pem";    // Gateways have it.
inline constexpr const char* kFingerprintFile = "fingerprint.key";       // Gateways have it.
inline constexpr const char* kSharedKeyFile = "inputs.key";              // Release 1 used it.

// Describes a setting whose value is the file of a key.
struct KeySetting {
  std::string name;          // An example is "inputs-public-key".
  std::string default_file;  // The name is relative to the folder of certificates.
  std::string file = {};
};

void add_key_setting(CLI::App& app, KeySetting& key, const std::string& description);

// Returns the key's file, from its own setting or else in the folder `certificates`. Fails with
// invalid_argument if neither is set.
base::Result<std::filesystem::path> file_of(const KeySetting& key, const std::string& certificates);

// Declares --inputs-key. `use` tells the help what this program does with the key.
void add_shared_key_setting(CLI::App& app, std::string& file, const std::string& use);
// Returns nullopt if `file` is empty.
base::Result<std::optional<services::SharedKey>> read_shared_key(const std::string& file);

}  // namespace zkp::apps
