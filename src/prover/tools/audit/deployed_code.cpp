// Looks for a verification key in the bytecode of a deployed contract.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "prover/math/field/field.h"
#include "prover/tools/audit/checks.h"
#include "prover/tools/solidity/bytecode.h"

namespace zkp::prover::tools::audit::inline ZKP_CURVE {
namespace {

bool has_element(const solidity::Bytecode& code, const math::Fq& element) {
  std::array<std::uint8_t, math::Fq::kBytes> bytes;
  element.to_bytes(bytes);
  std::ranges::reverse(bytes);
  return code.has_number(bytes);
}

// A coordinate is a number, or in G2 a list of two.
bool has_coordinate(const solidity::Bytecode& code, const nlohmann::ordered_json& coordinate,
                    bool is_negated) {
  return std::ranges::all_of(coordinate, [&](const auto& part) {
    const math::Fq value = math::Fq::from_decimal(part.template get<std::string>()).value();
    return has_element(code, is_negated ? -value : value);
  });
}

// Contracts negate some points, and the compiler may do that for them. Infinity counts as present.
bool has_point(const solidity::Bytecode& code, const nlohmann::ordered_json& point) {
  return point[2] == "0" ||
         (has_coordinate(code, point[0], false) &&
          (has_coordinate(code, point[1], false) || has_coordinate(code, point[1], true)));
}

}  // namespace

void audit_deployed_code(const AuditedFile& file, const AuditedKey* key, Report& report) {
  constexpr std::size_t kMaxNames = 8;
  const auto code = solidity::Bytecode::parse(base::as_text(file.bytes));
  if (!code || code->empty()) {
    return report.error("no_code", file,
                        "it has no code. Check the address and the chain that it is from");
  }
  if (key == nullptr)
    return report.needs_file(fmt::format("Which key {} has: give that key too.", file.name));

  std::vector<std::string> missing;
  std::size_t count = 0;
  const auto look_for = [&](const nlohmann::ordered_json& point, std::string name) {
    ++count;
    if (!has_point(*code, point)) missing.push_back(std::move(name));
  };
  const auto members = nlohmann::ordered_json::parse(key->json);
  for (const auto& [name, value] : members.items()) {
    if (!value.is_array() || name == "vk_alphabeta_12") continue;
    if (name != "IC") look_for(value, name);
    for (std::size_t i = 0; name == "IC" && i < value.size(); ++i)
      look_for(value[i], fmt::format("IC[{}]", i));
  }
  if (missing.empty()) {
    report.checked.push_back(
        fmt::format("{} has all {} points of the key of {}.", file.name, count, key->file.name));
    report.not_checked.push_back(fmt::format(
        "Whether {} uses those points as a verifier must, and no others{}. Compile the audited "
        "contract with the settings of the deployment, and compare the bytes.",
        file.name, code->delegates() ? ", or passes calls on to other code" : ""));
    return;
  }
  const std::size_t missing_count = missing.size();
  missing.resize(std::min(missing_count, kMaxNames));
  const char* const advice =
      missing_count < count ? "So it was made from another key"
      : code->delegates()
          ? "It may be a proxy: give the code of its implementation"
          : "It has another key, or reads its key from storage, which bytecode does not show";
  report.error("mismatch", file,
               fmt::format("it lacks {} of the {} points of {}: {}{}. {}", missing_count, count,
                           key->file.name, fmt::join(missing, ", "),
                           missing_count > kMaxNames ? " and more" : "", advice));
}

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
