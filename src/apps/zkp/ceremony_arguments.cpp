#include "apps/zkp/ceremony_arguments.h"

#include <algorithm>
#include <charconv>
#include <cstdint>

#include <fmt/format.h>

#include "base/hex.h"
#include "cli/command/command.h"
#include "cli/output/table.h"

namespace zkp::apps {
namespace {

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
    warn({printable(argument), fmt::format("this is read as {}, as snarkjs reads it", number)});
  }
  return std::to_string(number);
}

void declare_entropy(CLI::App& command, std::string& entropy) {
  command
      .add_option("-e,--entropy", entropy,
                  "Any text; hashed together with random bytes of the operating system")
      ->envname("ZKP_ENTROPY");
}

base::Result<prover::ceremony::Seed> seed_for(const prover::ceremony::Parameters& parameters,
                                              std::string_view entropy, const prover::Job& job) {
  if (!parameters.beacon) return prover::ceremony::seed_of(job.random, entropy);
  return prover::ceremony::seed_of(*parameters.beacon, job.stop, job.progress);
}

void BeaconOptions::declare(CLI::App& command) {
  using prover::ceremony::Beacon;
  command.add_option("value", value, "Random value (hexadecimal)")->required();
  command.add_option("iterations", iterations_log, "log2 of the number of hashes")
      ->required()
      ->transform(read_as_parse_int)
      ->check(CLI::Range(Beacon::kMinIterationsLog, Beacon::kMaxIterationsLog));
}

base::Result<prover::ceremony::Beacon> BeaconOptions::read() const {
  std::string_view digits = value;
  take_hex_prefix(digits);
  auto bytes = base::from_hex(digits);
  if (!bytes.ok()) {
    return base::Error{bytes.error().code, "the beacon's value: " + bytes.error().message}.with(
        base::Reason::wrong_arguments);
  }
  return prover::ceremony::Beacon{*std::move(bytes), static_cast<std::uint8_t>(iterations_log)};
}

}  // namespace zkp::apps
