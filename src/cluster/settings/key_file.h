#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include <CLI/CLI.hpp>

#include "base/result.h"
#include "cluster/input_seal/shared_key.h"

// Finds the keys that protect private inputs (decision 19 in docs/decisions). Gateways encrypt
// inputs with the public key, and workers decrypt them with the private key. Gateways hash requests
// with the fingerprint key, to recognize repetitions. `zkp certs` puts each key beside the
// certificates of the nodes that need it.
namespace zkp::cluster::settings {

inline constexpr const char* kInputsPrivateFile = "inputs-private.pem";
inline constexpr const char* kInputsPublicFile = "inputs-public.pem";
inline constexpr const char* kFingerprintFile = "fingerprint.key";
inline constexpr const char* kSharedKeyFile =
    "inputs.key";  // The single secret key of data format 1.

// Describes a setting whose value is the file of a key.
struct KeySetting {
  std::string name;          // An example is "inputs-public-key".
  std::string default_file;  // The name is relative to the folder of certificates.
  std::string file = {};     // The setting's value, or empty if it is not set.
};

void add_key_setting(CLI::App& app, KeySetting& key, const std::string& description);

// Returns the key's file, from its own setting or else in the folder `certificates`. Fails with
// invalid_argument if neither is set.
base::Result<std::filesystem::path> file_of(const KeySetting& key, const std::string& certificates);

// Declares --inputs-key, the single secret key of data format 1. `use` is appended to its help text.
void add_shared_key_setting(CLI::App& app, std::string& file, const std::string& use);
// Returns nullopt if `file` is empty.
base::Result<std::optional<SharedKey>> read_shared_key(const std::string& file);

}  // namespace zkp::cluster::settings
