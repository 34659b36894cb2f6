#include "prover/tools/audit/keys.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "prover/engine/systems.h"
#include "prover/engine/this_curve.h"
#include "prover/systems/groth16/formats/compact_key.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/tools/setups/key_setups.h"
#include "prover/tools/solidity/key_in_contract.h"

namespace zkp::prover::tools::audit::inline ZKP_CURVE {
namespace {

base::Result<AuditedKey> key_of_json(const AuditedFile& file, AuditedKey::Form form,
                                     std::string_view text) {
  const systems::ProofSystem& system =
      engine::system_named(engine::this_curve(), engine::system_of_json(text).name());
  ZKP_TRY(std::string json, system.normalize_verification_key(text));
  return AuditedKey{file, form, key_setup_of(system), std::move(json)};
}

base::Result<AuditedKey> read_key(const AuditedFile& file, AuditedKey::Form form) {
  const std::string_view text = base::as_text(file.bytes);
  if (form == AuditedKey::Form::json) return key_of_json(file, form, text);
  if (form == AuditedKey::Form::zkey) {
    const auto& system =
        engine::system_named(engine::this_curve(), engine::system_of_key(file.bytes).name());
    ZKP_TRY(std::string json, system.verification_key_json(file.bytes));
    const auto stored = systems::groth16::open_stored_key(file.bytes);
    return AuditedKey{file,
                      form,
                      key_setup_of(system),
                      std::move(json),
                      stored.ok() && (*stored)->is_from_arkworks,
                      systems::groth16::is_compact_key(file.bytes)};
  }
  if (text.size() > solidity::kMaxContractBytes) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("a contract of {} bytes, want at most {}", text.size(),
                                   solidity::kMaxContractBytes)};
  }
  ZKP_TRY(const std::string json, solidity::key_in_contract(solidity::SourceTokens(text)));
  return key_of_json(file, form, json);
}

}  // namespace

std::size_t AuditedKey::public_count() const {
  return nlohmann::json::parse(json).at("nPublic").get<std::size_t>();
}

base::Result<std::vector<AuditedKey>> read_keys(const AuditedFiles& files) {
  std::vector<AuditedKey> keys;
  for (const auto& [list, form, are_compact] :
       {std::tuple(&files.zkeys, AuditedKey::Form::zkey, false),
        {&files.zkeys, AuditedKey::Form::zkey, true},
        {&files.verification_keys, AuditedKey::Form::json, false},
        {&files.contracts, AuditedKey::Form::contract, false}}) {
    for (const AuditedFile& file : *list) {
      if (systems::groth16::is_compact_key(file.bytes) != are_compact) continue;
      auto key = read_key(file, form);
      if (!key.ok()) return file.add_name(std::move(key).error());
      keys.push_back(*std::move(key));
    }
  }
  return keys;
}

std::string differences(const std::string& first_json, const std::string& second_json) {
  const auto first = nlohmann::ordered_json::parse(first_json);
  const auto second = nlohmann::ordered_json::parse(second_json);
  if (first["protocol"] != second["protocol"]) return "protocol";
  std::vector<std::string> names;
  for (const auto& [name, value] : first.items()) {
    if (name != "vk_alphabeta_12" && value != second.at(name)) names.push_back(name);
  }
  return fmt::format("{}", fmt::join(names, ", "));
}

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
