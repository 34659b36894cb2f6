#pragma once

#include "base/secret.h"
#include "files/unpack.h"
#include "network/http/message.h"
#include "services/gateway/requests/lanes.h"

namespace zkp::services::gateway {

// The memory that one byte of JSON may need after parsing. A list of short numbers is the worst case.
inline constexpr std::size_t kMemoryPerJsonByte = 64;

// Unpacks a body or a part that is held in memory: JSON or a witness. The content counts towards
// the request's memory as if the client had sent it plain. For JSON, this also reserves the memory
// for parsing, so that requests do not hold it while they arrive or wait. Blocks.
// Errors: those of files::unpack() and BodySource::keep().
// REQUIRES: the request's handler waits meanwhile.
base::Status make_plain(base::GrowingSecret<std::uint8_t>& content, const files::Wanted& wanted,
                        network::http::BodySource& body);

// The lane in which the content is unpacked and read. It is the quick one for a small and plain file.
Lane lane_for(base::ByteView content, files::Kind kind);

}  // namespace zkp::services::gateway
