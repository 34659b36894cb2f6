#pragma once

#include <optional>
#include <stop_token>
#include <string>

#include "base/random.h"
#include "prover/ceremony/chacha.h"
#include "prover/formats/generic/container.h"
#include "prover/job/job.h"

// The parameters of a contribution, and the generator that its secret is drawn from. The same for
// both phases of a ceremony.
namespace zkp::prover::ceremony {

// A public random value that nobody could choose. The secret of a beacon contribution is derived
// from it by repeated hashing, so anybody can verify that contribution completely.
struct Beacon {
  static constexpr unsigned kMinIterationsLog = 10, kMaxIterationsLog = 63;

  base::Bytes value;                // 1 to 255 bytes
  std::uint8_t iterations_log = 0;  // log2 of the number of hashes
};

struct Parameters {
  std::string name;
  std::optional<Beacon> beacon;  // empty for a contribution with a random secret
};

// invalid_argument if the name has control characters or more than 64 UTF-16 units (the limit of
// snarkjs), or if the beacon is out of range.
base::Status check_parameters(const Parameters& parameters);

// Reads type (u32), size (u32) and `size` bytes of parameters, and advances `bytes` past them.
// `who` names the contribution in errors: "section 10: contribution 2".
base::Result<Parameters> take_parameters(const formats::Container& file, base::ByteView& bytes,
                                         std::string_view who);
// Appends the same encoding. REQUIRES: check_parameters(parameters) succeeds.
void append_parameters(base::Bytes& out, const Parameters& parameters);

// Hashes the beacon's value 2^iterations_log times with SHA-256. 2^30 hashes take minutes. Returns
// `cancelled` soon after a stop request. `progress` gets the fraction of these hashes, if they are
// more than 2^16.
base::Result<ChaCha> generator_of(const Beacon& beacon, std::stop_token stop,
                                  const Progress& progress = {});

// Seeds a generator with the hash of system randomness and of text that the contributor typed. The
// seed is secret if at least one of them is.
ChaCha generator_of(base::Random& random, std::string_view entropy);

}  // namespace zkp::prover::ceremony
