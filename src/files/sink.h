#pragma once

#include <cstddef>
#include <functional>

#include "base/bytes.h"
#include "base/result.h"

namespace zkp::files {

// A Sink receives content piece by piece. If it fails, the producer stops and returns that error.
using Sink = std::function<base::Status(base::ByteView piece)>;

// Decoders pass on pieces of about this size, so the first one tells the kind of the content.
inline constexpr std::size_t kPieceBytes = std::size_t{64} << 10;

}  // namespace zkp::files
