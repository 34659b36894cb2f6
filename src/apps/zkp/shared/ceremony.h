#pragma once

#include "apps/zkp/shared/files.h"
#include "prover/tools/contribution.h"

// The arguments and the output that the commands of both phases of a ceremony share.
namespace zkp::apps {

// Normalizes a number for CLI::Option::transform(). snarkjs reads numbers with JavaScript's
// parseInt(), so "010" is 10, "0x10" is 16, and trailing text is ignored. Other texts are kept.
std::string read_as_parse_int(const std::string& argument);

void declare_curve(CLI::App& command, std::string& curve);
void declare_entropy(CLI::App& command, std::string& entropy);

// Returns the seed of the beacon if there is one, and otherwise a random one.
base::Result<prover::tools::trusted_setup::Seed> seed_for(
    const prover::tools::trusted_setup::ContributionInfo& parameters, std::string_view entropy,
    const prover::Job& job);

// Reads hexadecimal digits, which may begin with 0x. Fails with invalid_argument.
base::Result<base::Bytes> parse_beacon_value(std::string_view digits);

struct BeaconArguments {
  std::string value;
  unsigned iterations_log2 = 0;
};

// The arguments of the commands `contribute` and `beacon`.
struct ContributionArguments {
  std::string in, out, name, entropy;
  std::optional<BeaconArguments> beacon;

  void declare_beacon(CLI::App& command);
  // Fails like check_parameters(), or if a beacon's value is not hexadecimal. It may begin with 0x.
  [[nodiscard]] base::Result<prover::tools::trusted_setup::ContributionInfo> parameters() const;
};

// Formats a hash like snarkjs, as four lines of four words, so that people can compare outputs.
std::string hash_text(std::string_view title, base::ByteView hash);

// Returns the lines that `snarkjs groth16 setup` prints.
cli::Entries setup_entries(base::ByteView circuit_hash);

// Returns the lines that describe the contribution's beacon, if it has one.
cli::Entries beacon_lines(const prover::tools::trusted_setup::ContributionInfo& parameters);

}  // namespace zkp::apps
