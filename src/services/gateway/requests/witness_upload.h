#pragma once

#include "base/secret.h"
#include "network/http/multipart_reader.h"
#include "statement/statement.h"

namespace zkp::services::gateway {

// A task with a witness from the client. The parts are not parsed yet.
struct WitnessUpload {
  base::GrowingSecret<std::uint8_t> task;     // JSON
  base::GrowingSecret<std::uint8_t> witness;  // a .wtns file, or a share
  statement::InputKind kind = statement::InputKind::witness;
};

struct WitnessUploadLimits {
  std::size_t task, witness;  // bytes
};

// The memory for each byte of a witness: the received bytes, a copy, and the encrypted copy.
inline constexpr std::size_t kMemoryPerWitnessByte = 3;

// Receives the parts `task` and `witness` or `share` of a request's body. invalid_argument if a part is
// missing or unknown, too_large if it exceeds its limit, and the errors of `parts`.
network::http::Task<base::Result<WitnessUpload>> receive_witness(
    network::http::MultipartReader& parts, WitnessUploadLimits limits);

}  // namespace zkp::services::gateway
