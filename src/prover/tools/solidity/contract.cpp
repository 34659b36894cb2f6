#include "prover/tools/solidity/contract.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <cstddef>
#include <map>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/assert.h"
#include "prover/tools/solidity/ejs.h"
#include "prover/tools/solidity/templates.h"

namespace zkp::prover::tools::solidity {
namespace {

bool is_identifier(std::string_view name) {
  const auto fits = [](unsigned char letter) { return std::isalnum(letter) != 0 || letter == '_'; };
  return !name.empty() && name[0] > '9' && std::ranges::all_of(name, fits);
}

struct SolidityInterface {
  explicit SolidityInterface(const std::string& text)
      : name(text.substr(text.rfind(':') + 1)),
        file(name == text ? "./" + name + ".sol" : text.substr(0, text.rfind(':'))) {}
  std::string name, file;
};

// "nullifierHash" becomes NULLIFIER_HASH, and "point.x" POINT_X. No keyword is written like that.
std::string constant_name(std::string_view signal) {
  std::string name;
  bool follows_small_letter = false;
  for (const char letter : signal) {
    const auto byte = static_cast<unsigned char>(letter);
    if (letter == ']') continue;
    if (follows_small_letter && std::isupper(byte) != 0) name += '_';
    name += std::isalnum(byte) != 0 ? static_cast<char>(std::toupper(byte)) : '_';
    follows_small_letter = std::islower(byte) != 0;
  }
  return name;
}

// An array gets one constant, the place of its first element.
std::string library_of_places(const std::string& contract, std::span<const std::string> signals) {
  const auto array_of = [](std::string_view name) {
    while (name.ends_with(']') && name.contains('[')) name = name.substr(0, name.rfind('['));
    return name;
  };
  std::string text = fmt::format(
      "\n/// The places of the public signals in the last argument of {0}.verifyProof.\n"
      "library {0}Signals {{\n",
      contract);
  // Signals that would share a name all get their places into it, so that none takes another's name later.
  std::map<std::string, std::set<std::string_view>> users;
  for (const std::string& signal : signals)
    users[constant_name(array_of(signal))].insert(array_of(signal));
  for (std::size_t first = 0, end = 0; first < signals.size(); first = end) {
    while (end < signals.size() && array_of(signals[end]) == array_of(signals[first])) ++end;
    std::string name = constant_name(array_of(signals[first]));
    if (!is_identifier(name) || name == "_" || users[name].size() > 1)
      name = fmt::format("Signal{}_{}", first, name);
    text += fmt::format(
        "    uint256 internal constant {} = {};{}\n", name, first,
        end == first + 1 ? "" : fmt::format(" // {} to {}", signals[first], signals[end - 1]));
  }
  return text + "}\n";
}

std::string with_options(std::string code, const ContractOptions& options) {
  constexpr std::string_view kKeyword = "\ncontract ";
  const std::size_t start = code.find(kKeyword) + kKeyword.size();
  const std::size_t size = code.find(' ', start) - start;
  const std::string name = options.name.empty() ? code.substr(start, size) : options.name;
  if (options.implements.empty()) {
    code.replace(start, size, name);
  } else {
    const SolidityInterface parent(options.implements);
    code.replace(start, size, name + " is " + parent.name);
    code.insert(code.find("returns", code.find("function verifyProof(")), "override ");
    code.insert(code.find('\n', code.find("pragma solidity")),
                fmt::format("\n\nimport {{{}}} from \"{}\";", parent.name, parent.file));
  }
  return options.signals.empty() ? code : code + library_of_places(name, options.signals);
}

}  // namespace

base::Status ContractOptions::check() const {
  const auto wrong = [](const char* text) {
    return base::Error{base::ErrorCode::invalid_argument, text, base::Reason::wrong_arguments};
  };
  if (!name.empty() && !is_identifier(name))
    return wrong("the name of a contract has letters, digits and '_', and begins with no digit");
  const SolidityInterface parent(implements);
  const auto is_plain = [](char letter) {
    return letter >= ' ' && letter <= '~' && letter != '"' && letter != '\\';
  };
  if (implements.empty() || (is_identifier(parent.name) && !parent.file.empty() &&
                             std::ranges::all_of(parent.file, is_plain)))
    return {};
  return wrong("want an interface such as IVerifier, or ../interfaces/IVerifier.sol:IVerifier");
}

std::string contract_for(std::string_view verification_key_json,
                         std::span<const std::string> warnings, const ContractOptions& options) {
  // The names are in the order of templates().
  constexpr std::array<std::string_view, 5> kNames = {"fflonk", "groth16", "groth16_bls12381",
                                                      "plonk", "plonk_bls12381"};
  ZKP_ASSERT(templates().size() == kNames.size());

  const auto key = nlohmann::json::parse(verification_key_json, nullptr, false);
  ZKP_ASSERT(key.is_object());
  const std::string curve = key.value("curve", "bn128");
  const std::string name = key.value("protocol", "") + (curve == "bn128" ? "" : "_" + curve);
  const auto index = static_cast<std::size_t>(std::ranges::find(kNames, name) - kNames.begin());
  ZKP_ASSERT(index < kNames.size());
  std::string text;
  for (const std::string& warning : warnings) text += "// WARNING: " + warning + ".\n";
  return text + with_options(render_ejs(templates()[index], key), options);
}

}  // namespace zkp::prover::tools::solidity
