#pragma once

#include <functional>

#include "base/secret.h"
#include "network/http/multipart_reader.h"
#include "statement/statement.h"

namespace zkp::services::gateway {

// A task with a witness from the client. The parts are not parsed yet.
struct WitnessUpload {
  base::GrowingSecret<std::uint8_t> task;     // JSON
  base::GrowingSecret<std::uint8_t> witness;  // a .wtns file, or a share; without what was drained
  statement::InputKind kind = statement::InputKind::witness;
};

struct WitnessUploadLimits {
  std::size_t task, witness;  // bytes
};

// The memory for each byte of a witness: the received bytes, the encrypted copy, and its copies on the way
// to the database.
inline constexpr std::size_t kMemoryPerWitnessByte = 5;
// The most that a gateway holds of one witness.
inline constexpr std::size_t kMaxHeldWitnessBytes = 32 << 20;

// Is called whenever the witness has grown, and may take its beginning away, but not its last byte.
using DrainWitness = std::function<network::http::Task<base::Status>(WitnessUpload& upload)>;

// Receives the parts `task` and `witness` or `share` of a request's body. invalid_argument if a part is
// missing or unknown, too_large if it exceeds its limit, and the errors of `parts` and `drain`.
network::http::Task<base::Result<WitnessUpload>> receive_witness(
    network::http::MultipartReader& parts, WitnessUploadLimits limits, const DrainWitness& drain);

}  // namespace zkp::services::gateway
