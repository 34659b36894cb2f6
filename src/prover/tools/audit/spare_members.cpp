// Checks the members of a verification key that zkp and snarkjs ignore. Converters for other chains
// copy them, and with a wrong vk_alphabeta_12 their verifiers can accept forged proofs.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/json/json_text.h"
#include "prover/circom/formats/json_values.h"
#include "prover/engine/systems.h"
#include "prover/tools/audit/checks.h"

namespace zkp::prover::tools::audit::inline ZKP_CURVE {
namespace {

// Compares numbers, or nested lists of them, in any notation.
bool has_same_numbers(const nlohmann::json& got, const nlohmann::json& want) {
  if (want.is_array()) {
    return got.is_array() &&
           std::equal(got.begin(), got.end(), want.begin(), want.end(), has_same_numbers);
  }
  circom::JsonReader reader;
  return reader.element<math::Fq>(got, "") == reader.element<math::Fq>(want, "") &&
         reader.status(base::Subject::verification_key).ok();
}

}  // namespace

void audit_spare_members(const AuditedKey& key, Report& report) {
  constexpr std::size_t kMaxListed = 20, kMaxNameBytes = 60;
  const nlohmann::json given = base::parse_json(base::as_text(key.file.bytes)).value();
  const nlohmann::json implied = nlohmann::json::parse(key.json);
  std::vector<std::string> unknown;
  for (const auto& [name, value] : given.items()) {
    const auto wrong = [&](std::string_view want) {
      report.warning(
          "wrong_member", key.file,
          fmt::format("its member {} is not {}. Programs that rely on it may accept other "
                      "proofs. Export the key again, or remove the member",
                      name, want));
    };
    if (name == "vk_alfa_1" && !given.contains("vk_alpha_1")) continue;  // snarkjs 0.1 wrote this.
    if (name == engine::kForgeableMark) {
      report.error("exported_warning", key.file,
                   "it was exported from a .zkey with which anyone can forge proofs");
      continue;
    }
    if (!implied.contains(name) || value.empty()) {
      unknown.push_back(name.size() > kMaxNameBytes ? "(a long name)" : name);
    } else if (name == "vk_alphabeta_12" && !has_same_numbers(value, implied[name])) {
      wrong("the pairing of alpha and beta, as snarkjs calculates it");
    } else if ((name == "nPublic" && !has_same_numbers(value, implied[name])) ||
               (name == "protocol" && value != implied[name] &&
                !(key.is_groth16() && value == "groth"))) {
      wrong(implied[name].dump());
    }
  }
  if (unknown.size() > kMaxListed) {
    unknown.resize(kMaxListed);
    unknown.emplace_back("and more");
  }
  if (unknown.empty()) return;
  report.not_checked.push_back(fmt::format("These members of {}, which zkp does not read: {}.",
                                           key.file.name, fmt::join(unknown, ", ")));
}

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
