#include "apps/zkp/shared/ceremony.h"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "base/hex.h"
#include "cli/output/table.h"
#include "prover/engine/systems.h"

namespace zkp::apps {
namespace {

namespace trusted_setup = prover::tools::trusted_setup;

bool take_hex_prefix(std::string_view& text) {
  const bool has_prefix = text.starts_with("0x") || text.starts_with("0X");
  if (has_prefix) text.remove_prefix(2);
  return has_prefix;
}

}  // namespace

std::string read_as_parse_int(const std::string& argument) {
  std::string_view text = argument;
  text.remove_prefix(std::min(text.find_first_not_of(" \t\n\v\f\r"), text.size()));
  if (text.starts_with('+')) text.remove_prefix(1);
  const int radix = take_hex_prefix(text) ? 16 : 10;
  std::uint64_t number = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), number, radix);
  if (read.ec != std::errc()) return argument;
  if (read.ptr != text.data() + text.size()) {
    cli::warn(
        {cli::printable(argument), fmt::format("this is read as {}, as snarkjs reads it", number)});
  }
  return std::to_string(number);
}

void declare_curve(CLI::App& command, std::string& curve) {
  std::string names;
  for (const prover::engine::Curve* known : prover::engine::curves()) {
    names.append(names.empty() ? "" : " or ").append(known->name());
  }
  command.add_option("curve", curve, names)->required();
}

void declare_entropy(CLI::App& command, std::string& entropy) {
  command
      .add_option("-e,--entropy", entropy,
                  "Any text; hashed together with random bytes of the operating system")
      ->envname("ZKP_ENTROPY");
}

base::Result<trusted_setup::Seed> seed_for(const trusted_setup::ContributionInfo& parameters,
                                           std::string_view entropy, const prover::Job& job) {
  if (!parameters.beacon) return trusted_setup::seed_of(job.random, entropy);
  return trusted_setup::seed_of(*parameters.beacon, job.stop, job.progress);
}

base::Result<base::Bytes> parse_beacon_value(std::string_view digits) {
  take_hex_prefix(digits);
  auto bytes = base::from_hex(digits);
  if (bytes.ok()) return bytes;
  return base::Error{bytes.error().code, "the beacon's value: " + bytes.error().message}.with(
      base::Reason::wrong_arguments);
}

void ContributionArguments::declare_beacon(CLI::App& command) {
  using trusted_setup::Beacon;
  beacon.emplace();
  command.add_option("value", beacon->value, "Random value (hexadecimal)")->required();
  command.add_option("iterations", beacon->iterations_log2, "log2 of the number of hashes")
      ->required()
      ->transform(read_as_parse_int)
      ->check(CLI::Range(Beacon::kMinIterationsLog2, Beacon::kMaxIterationsLog2));
}

base::Result<trusted_setup::ContributionInfo> ContributionArguments::parameters() const {
  trusted_setup::ContributionInfo result{.name = name, .beacon = {}};
  if (beacon) {
    ZKP_TRY(const base::Bytes value, parse_beacon_value(beacon->value));
    result.beacon =
        trusted_setup::Beacon{value, static_cast<std::uint8_t>(beacon->iterations_log2)};
  }
  ZKP_CHECK(trusted_setup::check_parameters(result));
  return result;
}

std::string hash_text(std::string_view title, base::ByteView hash) {
  constexpr std::size_t kWordBytes = 4, kWordsPerLine = 4;
  std::string text(title);
  for (std::size_t i = 0; i < hash.size(); i += kWordBytes) {
    text += i % (kWordBytes * kWordsPerLine) == 0 ? "\n\t\t" : " ";
    text += base::to_hex(hash.subspan(i, kWordBytes));
  }
  return text;
}

cli::Entries setup_entries(base::ByteView circuit_hash) {
  return {"Reading r1cs",       "Reading tauG1",     "Reading tauG2",
          "Reading alphatauG1", "Reading betatauG1", hash_text("Circuit hash: ", circuit_hash)};
}

cli::Entries beacon_lines(const trusted_setup::ContributionInfo& parameters) {
  if (!parameters.beacon) return {};
  return {"Beacon generator: " + base::to_hex(parameters.beacon->value),
          fmt::format("Beacon iterations Exp: {}", parameters.beacon->iterations_log2)};
}

}  // namespace zkp::apps
