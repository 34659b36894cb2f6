#pragma once

#include <optional>
#include <string>

#include "base/crypto/blake2b.h"
#include "base/result.h"
#include "base/secret.h"
#include "prover/job.h"

// What a contribution to a ceremony is made from. This is the same for both phases and all curves.
namespace zkp::prover::tools::trusted_setup {

using TranscriptHash = base::Blake2bDigest;

// A public random value that nobody could choose. The secret of a beacon's contribution is derived
// from the value by repeated hashing, so anybody can verify that contribution completely.
struct Beacon {
  static constexpr unsigned kMinIterationsLog2 = 10, kMaxIterationsLog2 = 63;
  base::Bytes value;                 // The value has 1 to 255 bytes.
  std::uint8_t iterations_log2 = 0;  // The value is hashed 2^iterations_log2 times.
};

// What a file publishes about a contribution. A contribution with a random secret has no beacon.
struct ContributionInfo {
  std::string name;
  std::optional<Beacon> beacon;
};

// The checks fail with invalid_argument if the beacon is out of range, or if the name has control
// characters or more than 64 UTF-16 units, which is snarkjs' limit.
base::Status check_beacon(const Beacon& beacon);
base::Status check_parameters(const ContributionInfo& parameters);

// The secrets of a contribution are drawn from a generator with the first 32 bytes of this seed.
using Seed = base::Secret<TranscriptHash>;

// Hashes the beacon's value repeatedly with SHA-256. 2^30 hashes take minutes, and can be
// cancelled. `progress` is called only if there are more than 2^16 hashes.
base::Result<Seed> seed_of(const Beacon& beacon, const std::stop_token& stop,
                           const Progress& progress = {});
// Hashes random bytes together with a text that the contributor typed. The seed is secret if at
// least one of the two is.
Seed seed_of(base::Random& random, std::string_view entropy);

}  // namespace zkp::prover::tools::trusted_setup
