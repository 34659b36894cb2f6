#include "prover/tools/chains/targets.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

namespace zkp::prover::tools::chains {
namespace {

constexpr Encoding kArkworksBn254 = {.is_compressed = true,
                                     .is_little_endian = true,
                                     .has_little_endian_signals = true,
                                     .count_bytes = 8};
// For the points of BLS12-381, arkworks follows Zcash instead of its own rule.
constexpr Encoding kArkworksBls = {
    .is_compressed = true, .has_little_endian_signals = true, .count_bytes = 8};
constexpr Encoding kZcash = {.is_compressed = true};
constexpr Encoding kAlgorand = {.flags_infinity = false, .has_real_part_first = true};

constexpr Target kTargets[] = {
    {"solana", Encoding{.negates_a = true, .flags_infinity = false}, std::nullopt},
    {"arkworks", kArkworksBn254, kArkworksBls},
    {"sui", kArkworksBn254, kArkworksBls, 8},
    {"aptos", kArkworksBn254, kArkworksBls},
    {"ton", std::nullopt, kZcash},
    {"cardano", std::nullopt, kZcash},
    {"stellar", Encoding{.flags_infinity = false}, Encoding{}},
    {"zkverify", Encoding{.is_little_endian = true, .has_little_endian_signals = true},
     Encoding{.has_little_endian_signals = true}},
    {"algorand", kAlgorand, kAlgorand},
};

void add_counts(Encoding& encoding) {
  encoding.count_bytes = std::max<std::size_t>(encoding.count_bytes, 4);
  encoding.counts_signals = true;
}

constexpr TargetOption kTargetOptions[] = {
    {"compressed", "Write only x and the sign of y", "uncompressed",
     [](Encoding& e) { e.is_compressed = true; }},
    {"uncompressed", "Write x and y", "compressed", [](Encoding& e) { e.is_compressed = false; }},
    {"big-endian", "Write coordinates and signals with the most significant byte first",
     "little-endian",
     [](Encoding& e) { e.is_little_endian = e.has_little_endian_signals = false; }},
    {"little-endian", "Write them with the least significant byte first", "big-endian",
     [](Encoding& e) { e.is_little_endian = e.has_little_endian_signals = true; }},
    {"negate-a", "Negate the proof's point A", "keep-a", [](Encoding& e) { e.negates_a = true; }},
    {"keep-a", "Leave A as it is, for a verifier that negates A itself", "negate-a",
     [](Encoding& e) { e.negates_a = false; }},
    {"counts", "In the whole parts, put the length before the list ic and before the signals", "",
     add_counts},
    {"little-endian-counts", "Like --counts, but with the least significant byte first", "",
     [](Encoding& e) {
       add_counts(e);
       e.has_little_endian_counts = true;
     }},
};

// What to use for the chains that have no target. Each name stands between spaces.
constexpr std::pair<std::string_view, std::string_view> kOtherChains[] = {
    {" ethereum evm solidity arbitrum optimism base polygon bsc bnb avalanche gnosis celo linea "
     "scroll zksync tron hedera ",
     "export a Solidity verifier and its call data, with `zkp zkey export solidityverifier` and "
     "`soliditycalldata`"},
    {" starknet garaga cairo ",
     "give the JSON files to Garaga, which calculates its own call data from them"},
    {" soroban ", "use the target stellar"},
    {" iota ", "use the target sui"},
    {" movement ", "use the target aptos"},
    {" near ", "its functions alt_bn128 read the bytes of the target stellar,little-endian"},
    {" cosmos cosmwasm ", "its functions for BLS12-381 read the points of the target ton"},
    {" polkadot substrate icp ",
     "the contract or pallet decides. If it has ark-groth16, use the target arkworks"},
    {" mina ", "it cannot verify these proofs directly: they must be proved again in o1js"},
    {" bsv scrypt ", "give the .zkey to snarkjs-scrypt, which makes a verifier"},
};

base::Error wrong_target(const std::string& message) {
  return {base::ErrorCode::invalid_argument, message, base::Reason::wrong_arguments};
}

base::Result<Target> target_without_options(const std::string& name) {
  const auto* found = std::ranges::find(kTargets, name, &Target::name);
  if (found != std::end(kTargets)) return *found;
  for (const auto& [names, advice] : kOtherChains) {
    if (names.contains(" " + name + " ")) {
      return wrong_target(fmt::format("there is no target {}: {}", name, advice));
    }
  }
  return wrong_target(fmt::format(
      "want one of the targets {}. For a chain with the EVM, export a Solidity verifier and its "
      "call data instead. For another chain, choose the compression, the byte order and the sign "
      "of A with options, as in stellar,little-endian",
      target_names()));
}

}  // namespace

std::span<const TargetOption> target_options() { return kTargetOptions; }

std::string target_names() {
  std::string names;
  for (const Target& target : kTargets) names.append(names.empty() ? "" : ", ").append(target.name);
  return names;
}

base::Result<Target> target_named(std::string_view text) {
  std::vector<std::string> words(1);
  for (const char letter : text) {
    if (letter == ',') {
      words.emplace_back();
    } else if (letter != ' ' || !words.back().empty()) {
      words.back() += static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
    }
  }
  ZKP_TRY(Target target, target_without_options(words.front()));
  for (const std::string& word : std::span(words).subspan(1)) {
    const auto* option = std::ranges::find(kTargetOptions, word, &TargetOption::name);
    if (option == std::end(kTargetOptions)) {
      std::string names;
      for (const TargetOption& known : kTargetOptions)
        names.append(names.empty() ? "" : ", ").append(known.name);
      return wrong_target("want some of these options after the target: " + names);
    }
    if (!option->excludes.empty() && std::ranges::count(words, option->excludes) > 0) {
      return wrong_target(fmt::format("use either {} or {}", option->name, option->excludes));
    }
    if (target.bn254) option->apply(*target.bn254);
    if (target.bls12_381) option->apply(*target.bls12_381);
  }
  return target;
}

}  // namespace zkp::prover::tools::chains
