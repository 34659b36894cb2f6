#include "prover/tools/solidity/key_in_contract.h"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <map>
#include <optional>
#include <span>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace zkp::prover::tools::solidity {
namespace {

using nlohmann::json;
using Numbers = std::span<const std::string_view>;

base::Error no_key(std::string_view reason) {
  return {base::ErrorCode::invalid_argument,
          fmt::format("want a verifier of zkp or snarkjs, got a contract that {}. Give its "
                      "verification key in place of it, in snarkjs' JSON. zkp reads no keys of "
                      "gnark or ZoKrates",
                      reason)};
}

json g1_of(Numbers xy) { return json::array({xy[0], xy[1]}); }

// Contracts for Groth16 have the imaginary part of a coordinate first.
json g2_of_swapped(Numbers parts) {
  return json::array({json::array({parts[1], parts[0]}), json::array({parts[3], parts[2]})});
}

// The numeric constants of a contract. finish() reports the first that was missing or ambiguous.
class Constants {
 public:
  explicit Constants(const SourceTokens& contract) {
    for (const SourceTokens::Match& match :
         contract.find_all_of({"constant @ = # ;", "constant private @ = # ;",
                               "constant internal @ = # ;", "constant public @ = # ;"})) {
      values_[std::string(match[0])].push_back(match[1]);
    }
  }

  [[nodiscard]] bool has(const std::string& name) const { return values_.contains(name); }

  // Returns a constant's value. `old_name` is the name that zkp's release 3 used.
  std::string_view get(const std::string& name, const std::string& old_name = {}) {
    const auto found = values_.find(has(name) ? name : old_name);
    if (found == values_.end()) return fail("has no constant " + name);
    const auto& values = found->second;
    if (std::ranges::count(values, values[0]) == std::ssize(values)) return values[0];
    return fail("has several values of " + name);
  }

  std::vector<std::string_view> get_all(const std::string& point,
                                        std::initializer_list<const char*> endings) {
    std::vector<std::string_view> parts;
    for (const char* ending : endings) parts.push_back(get(point + ending));
    return parts;
  }

  base::Result<json> finish(json key) const {
    if (!fault_.empty()) return no_key(fault_);
    return key;
  }

  std::string_view fail(std::string fault) {
    if (fault_.empty()) fault_ = std::move(fault);
    return "0";
  }

 private:
  std::map<std::string, std::vector<std::string_view>> values_;
  std::string fault_;
};

// Builds a key from the coordinates of alpha, beta, gamma and delta, and then of IC.
base::Result<json> groth16_key_of(const std::vector<std::string_view>& all) {
  constexpr std::size_t kIcAt = 14;
  if (all.size() < kIcAt + 2 || all.size() % 2 != 0) return no_key("has only a part of a key");
  const Numbers numbers(all);
  json key = {{"protocol", "groth16"},
              {"vk_alpha_1", g1_of(numbers)},
              {"vk_beta_2", g2_of_swapped(numbers.subspan(2))},
              {"vk_gamma_2", g2_of_swapped(numbers.subspan(6))},
              {"vk_delta_2", g2_of_swapped(numbers.subspan(10))}};
  for (std::size_t at = kIcAt; at < all.size(); at += 2)
    key["IC"].push_back(g1_of(numbers.subspan(at)));
  return key;
}

void append(std::vector<std::string_view>& all, Numbers more) {
  all.insert(all.end(), more.begin(), more.end());
}

// Reads the key of a current zkp, or of snarkjs 0.7 and later.
base::Result<json> groth16_key_in_constants(Constants& constants) {
  std::vector<std::string_view> all = constants.get_all("alpha", {"x", "y"});
  for (const char* point : {"beta", "gamma", "delta"}) {
    append(all, constants.get_all(point, {"x1", "x2", "y1", "y2"}));
  }
  for (std::size_t i = 0; i == 0 || constants.has(fmt::format("IC{}x", i)); ++i) {
    append(all, constants.get_all(fmt::format("IC{}", i), {"x", "y"}));
  }
  ZKP_TRY(json key, groth16_key_of(all));
  return constants.finish(std::move(key));
}

// Reads the key from a contract by snarkjs 0.6 and earlier.
base::Result<json> groth16_key_in_function(const SourceTokens& contract) {
  std::vector<std::string_view> all;
  for (const char* pattern :
       {"vk.alfa1 = Pairing.G1Point(#, #)", "vk.beta2 = Pairing.G2Point([#, #], [#, #])",
        "vk.gamma2 = Pairing.G2Point([#, #], [#, #])",
        "vk.delta2 = Pairing.G2Point([#, #], [#, #])"}) {
    const auto matches = contract.find_all(pattern);
    if (matches.size() != 1)
      return no_key(matches.empty() ? "has only a part of a key" : "has several keys");
    append(all, matches[0]);
  }
  std::size_t count = 0;
  for (const SourceTokens::Match& point : contract.find_all("vk.IC[#] = Pairing.G1Point(#, #)")) {
    if (point[0] != std::to_string(count++)) return no_key("has the points of IC in another order");
    append(all, Numbers(point).subspan(1));
  }
  return groth16_key_of(all);
}

// Concatenates the last `count` captures of each match.
std::vector<std::string_view> last_numbers_of(const std::vector<SourceTokens::Match>& matches,
                                              std::size_t count) {
  std::vector<std::string_view> all;
  for (const SourceTokens::Match& match : matches) append(all, Numbers(match).last(count));
  return all;
}

// Reads the key of zkp's releases 1 and 2, whose code has IC, alpha, beta, gamma and delta in turn.
base::Result<json> groth16_key_of_release_1(const SourceTokens& contract) {
  auto all = last_numbers_of(contract.find_all("store_pair(add(p, #), #, #)"), 2);
  if (all.size() != 14) return no_key("has no whole key, or several");
  append(all,
         last_numbers_of(contract.find_all_of({"store_pair(m, #, #)", "add_term(m, #, #,"}), 2));
  return groth16_key_of(all);
}

// Reads the key of zkp's release 3, whose code has IC, gamma, alpha, beta and delta in turn.
base::Result<json> groth16_key_of_release_3(const SourceTokens& contract) {
  auto all = last_numbers_of(contract.find_all_of({"mstore(p, #)", "mstore(add(p, #), #)",
                                                   "mstore(add(p, #), sub(Q, #))"}),
                             1);
  if (all.size() < 16 || contract.find_all("mstore(p, #)").size() != 1)
    return no_key("has no whole key, or several");
  std::rotate(all.begin(), all.end() - 14, all.end());
  std::rotate(all.begin(), all.begin() + 4, all.begin() + 10);
  return groth16_key_of(all);
}

std::optional<std::uint32_t> small_number(std::string_view digits) {
  std::uint32_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (error != std::errc() || end != digits.data() + digits.size()) return {};
  return number;
}

// Returns the number of public signals. snarkjs' contract for FFLONK has no constant for that
// number, and takes one signal even if the circuit has none.
std::string_view public_count_in(const SourceTokens& contract, Constants& constants) {
  const auto sizes = contract.find_all("uint256[#] calldata pubSignals");
  if (constants.has("nPublic") || constants.has("SIGNAL_COUNT") || sizes.empty()) {
    return constants.get("nPublic", "SIGNAL_COUNT");
  }
  const bool hashes_no_signal = contract.has("pBeta), mod(keccak256(add(pMem, lastMem), 128)");
  return hashes_no_signal ? "0" : sizes[0][0];
}

base::Result<json> plonkish_key_in(const SourceTokens& contract, Constants& constants,
                                   bool is_plonk) {
  json key = {{"protocol", is_plonk ? "plonk" : "fflonk"},
              {"nPublic", public_count_in(contract, constants)},
              {"k1", constants.get("k1", "K1")},
              {"k2", constants.get("k2", "K2")},
              {"w", constants.get("w1", "OMEGA")}};
  if (constants.has("n")) {
    const std::uint32_t rows = small_number(constants.get("n")).value_or(0);
    if (!std::has_single_bit(rows)) constants.fail("has an n that is no power of two");
    key["power"] = std::countr_zero(rows);
  } else {
    key["power"] = constants.get("n", "LOG_N");
  }
  key["X_2"] = g2_of_swapped(
      std::array{constants.get("X2x2", "TAU_X_IM"), constants.get("X2x1", "TAU_X_RE"),
                 constants.get("X2y2", "TAU_Y_IM"), constants.get("X2y1", "TAU_Y_RE")});
  using Names = std::vector<std::string>;
  for (const std::string& name :
       is_plonk ? Names{"Qm", "Ql", "Qr", "Qo", "Qc", "S1", "S2", "S3"} : Names{"C0"}) {
    const std::string old_name = {name[0], static_cast<char>(std::toupper(name[1]))};
    key[name] = g1_of(std::array{constants.get(name + "x", old_name + "_X"),
                                 constants.get(name + "y", old_name + "_Y")});
  }
  return constants.finish(std::move(key));
}

// Reads the key of a contract for BLS12-381, whose constant KEY has a literal for each coordinate.
base::Result<json> bls12_381_key_in(const SourceTokens& contract, Constants& constants) {
  if (contract.find_all(kPackedKey).size() > 1) return no_key("has several keys");
  std::vector<std::string> numbers;
  for (const std::string_view digits : contract.hex_literals_after(kPackedKey)) {
    if (digits.size() != 96) return no_key("has a coordinate of another size than 48 bytes");
    numbers.push_back(fmt::format("0x{}", digits));
  }
  const bool is_plonk = constants.has("LOG_N");
  if (numbers.size() < (is_plonk ? 20 : 16) || numbers.size() % 2 != 0) {
    return no_key("has only a part of a key");
  }
  std::size_t taken = 0;
  const auto pair = [&] {
    taken += 2;
    return json::array({numbers[taken - 2], numbers[taken - 1]});
  };
  const auto g2 = [&] { return json::array({pair(), pair()}); };
  json key = {{"protocol", is_plonk ? "plonk" : "groth16"}, {"curve", "bls12381"}};
  if (is_plonk) {
    for (const char* name : {"Qm", "Ql", "Qr", "Qo", "Qc", "S1", "S2", "S3"}) key[name] = pair();
    key["X_2"] = g2();
    for (const char* name : {"nPublic", "k1", "k2"}) key[name] = constants.get(name);
    key["w"] = constants.get("w1");
    key["power"] = constants.get("LOG_N");
  } else {
    key["vk_alpha_1"] = pair();
    for (const char* name : {"vk_beta_2", "vk_gamma_2", "vk_delta_2"}) key[name] = g2();
    while (taken < numbers.size()) key["IC"].push_back(pair());
  }
  return constants.finish(std::move(key));
}

base::Result<json> find_key(const SourceTokens& contract) {
  Constants constants(contract);
  const bool is_plonk = constants.has("Qmx") || constants.has("QM_X");
  const std::array forms = {constants.has("alphax"),
                            contract.has("vk.alfa1 ="),
                            contract.has("store_pair(m, #, #)"),
                            contract.has("mstore(add(p, 128), sub(Q, #))"),
                            is_plonk,
                            constants.has("C0x") || constants.has("C0_X"),
                            contract.has(kPackedKey)};
  const auto count = std::ranges::count(forms, true);
  if (count != 1) return no_key(count == 0 ? "has no key where they put it" : "has several keys");
  if (forms[0]) return groth16_key_in_constants(constants);
  if (forms[1]) return groth16_key_in_function(contract);
  if (forms[2]) return groth16_key_of_release_1(contract);
  if (forms[3]) return groth16_key_of_release_3(contract);
  if (forms.back()) return bls12_381_key_in(contract, constants);
  return plonkish_key_in(contract, constants, is_plonk);
}

}  // namespace

base::Result<std::string> key_in_contract(const SourceTokens& contract) {
  ZKP_TRY(const json key, find_key(contract));
  // Solidity allows underscores between digits.
  json values = key.flatten();
  for (json& value : values) {
    if (value.is_string()) std::erase(value.get_ref<std::string&>(), '_');
  }
  return values.unflatten().dump();
}

}  // namespace zkp::prover::tools::solidity
