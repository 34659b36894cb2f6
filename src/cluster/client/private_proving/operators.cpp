#include "cluster/client/private_proving/operators.h"

#include <filesystem>
#include <set>

#include <fmt/format.h>

#include "base/crypto/base64.h"
#include "base/json/json_text.h"
#include "files/about_file.h"
#include "files/user_file.h"

namespace zkp::cluster::client {
namespace {

using base::Error;
using base::ErrorCode;
using nlohmann::json;

Error invalid_at(const std::string& pointer, const std::string& want) {
  return {ErrorCode::invalid_argument, fmt::format("{}: {}", pointer, want), {{pointer, want}}};
}

base::Result<std::string> text_at(const json& object, const std::string& pointer,
                                  const char* member) {
  const auto found = object.find(member);
  if (found != object.end() && found->is_string() && !found->get<std::string>().empty()) {
    return found->get<std::string>();
  }
  return invalid_at(fmt::format("{}/{}", pointer, member), "want a text");
}

struct OperatorsReader {
  std::filesystem::path folder;  // Paths in the file are relative to this folder.

  [[nodiscard]] base::Result<std::string> path_at(const json& object, const std::string& pointer,
                                                  const char* member) const {
    ZKP_TRY(const std::string path, text_at(object, pointer, member));
    return (folder / path).string();
  }

  [[nodiscard]] base::Result<Operator> read_operator(const json& entry,
                                                     const std::string& pointer) const {
    if (!entry.is_object()) return invalid_at(pointer, "want an object");
    ZKP_TRY(std::string name, text_at(entry, pointer, "name"));
    // Each operator has its own API key, so the key in the environment is not used.
    ApiOptions options{.use_environment = false};
    ZKP_TRY(options.url, text_at(entry, pointer, "url"));
    if (entry.contains("api_key_file")) {
      ZKP_TRY(options.key_file, path_at(entry, pointer, "api_key_file"));
    }
    ZKP_TRY(ApiClient api, ApiClient::open(options));
    ZKP_TRY(const std::string text, text_at(entry, pointer, "inputs_key"));
    const auto bytes = base::from_base64(text);
    base::HpkePublicKey key{};
    if (!bytes.ok() || bytes->size() != key.size()) {
      return invalid_at(pointer + "/inputs_key", "want a key as `zkp operator` prints it");
    }
    std::ranges::copy(*bytes, key.begin());
    std::string receipts_ca;
    if (entry.contains("receipts_ca")) {
      ZKP_TRY(receipts_ca, text_at(entry, pointer, "receipts_ca"));
    }
    return Operator{std::move(name), std::move(api), InputSeal(key), std::move(receipts_ca)};
  }

  [[nodiscard]] base::Result<PrivateCircuit> read_circuit(const json& entry,
                                                          const std::string& pointer) const {
    if (!entry.is_object()) return invalid_at(pointer, "want an object");
    PrivateCircuit circuit;
    ZKP_TRY(circuit.wasm, path_at(entry, pointer, "wasm"));
    ZKP_TRY(circuit.r1cs, path_at(entry, pointer, "r1cs"));
    ZKP_TRY(circuit.verification_key, path_at(entry, pointer, "verification_key"));
    ZKP_TRY(const std::string digest, text_at(entry, pointer, "zkey"));
    const auto zkey = base::parse_digest_name(digest);
    if (!zkey.ok()) return invalid_at(pointer + "/zkey", zkey.error().message);
    circuit.zkey = *zkey;
    return circuit;
  }
};

base::Result<Operators> operators_in(const std::string& path, const std::string& circuit) {
  ZKP_TRY(const auto source, files::UserFile::open(path, files::Kind::json));
  ZKP_TRY(const json file, base::parse_json(source.text()));
  const OperatorsReader reader{std::filesystem::path(path).parent_path()};
  const json entries = file.is_object() ? file.value("operators", json()) : json();
  if (!entries.is_array() || entries.size() != kOperators) {
    return invalid_at("/operators", fmt::format("want a list of {} operators", kOperators));
  }
  Operators operators;
  std::set<std::string> keys, names;
  for (std::size_t i = 0; i < kOperators; ++i) {
    ZKP_TRY(Operator entry, reader.read_operator(entries[i], fmt::format("/operators/{}", i)));
    if (!keys.insert(entry.seal.key_id()).second) {
      return invalid_at(fmt::format("/operators/{}/inputs_key", i),
                        "want another key: who has two shares knows the witness");
    }
    if (!names.insert(entry.name).second) {
      return invalid_at(fmt::format("/operators/{}/name", i), "want another name");
    }
    operators.operators.push_back(std::move(entry));
  }
  const json circuits = file.value("circuits", json::object());
  if (!circuits.is_object() || !circuits.contains(circuit)) {
    return Error{ErrorCode::not_found, fmt::format("/circuits: there is no circuit {}", circuit)};
  }
  ZKP_TRY(operators.circuit, reader.read_circuit(circuits[circuit], "/circuits/" + circuit));
  return operators;
}

}  // namespace

base::Result<Operators> read_operators(const std::string& path, const std::string& circuit) {
  ZKP_TRY_FILE(Operators operators, path, operators_in(path, circuit));
  return operators;
}

base::Result<const prover::systems::PrivateProving*> private_proving_of(
    const prover::systems::ProofSystem& system, const std::string& key_path) {
  if (system.private_proving() != nullptr) return system.private_proving();
  return Error{ErrorCode::invalid_argument,
               fmt::format("{}: private proving needs a key for groth16, but this one is for {}",
                           key_path, system.name())};
}

}  // namespace zkp::cluster::client
