#pragma once

#include <functional>

#include "base/secret.h"
#include "io/http/multipart_reader.h"
#include "statement/statement.h"

namespace zkp::cluster::gateway {

// The unparsed parts of a multipart request with a task and the witness that the client calculated.
struct WitnessUpload {
  base::GrowingSecret<std::uint8_t> task;
  base::GrowingSecret<std::uint8_t> witness;  // The .wtns or share, less what was drained.
  statement::InputKind kind = statement::InputKind::witness;
};

struct WitnessUploadLimits {
  std::size_t task_bytes, witness_bytes;
};

// The memory for each byte of a witness: the received byte, its encrypted copy, and further copies
// on the way to the database.
inline constexpr std::size_t kMemoryPerWitnessByte = 5;
// A gateway holds at most this much of one witness in memory.
inline constexpr std::size_t kMaxHeldWitnessBytes = 32 << 20;

// A callback that runs whenever the witness has grown. It may "drain" the witness, which means to
// store its first bytes elsewhere and remove them, but must leave the last byte.
using DrainWitness = std::function<io::http::Awaitable<base::Status>(WitnessUpload& upload)>;

// Receives the parts `task` and either `witness` or `share`. Fails with invalid_argument if a part
// is missing or unknown, with too_large if it exceeds its limit, or as `parts` and `drain` do.
io::http::Awaitable<base::Result<WitnessUpload>> receive_witness(io::http::MultipartReader& parts,
                                                                 WitnessUploadLimits limits,
                                                                 const DrainWitness& drain);

}  // namespace zkp::cluster::gateway
