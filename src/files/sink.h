#pragma once

#include <cstddef>
#include <functional>

#include "base/bytes.h"
#include "base/result.h"

namespace zkp::files {

// Receives content piece by piece. An error stops the producer, which returns it.
using Sink = std::function<base::Status(base::ByteView piece)>;

// Decoders pass on pieces of about this size, so the first one tells the kind of the content.
inline constexpr std::size_t kPieceBytes = std::size_t{64} << 10;

}  // namespace zkp::files
