#pragma once

#include "base/secret.h"
#include "cluster/gateway/requests/lanes.h"
#include "files/unpack.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// The memory that one byte of JSON may need after parsing. Short numbers are the worst case.
inline constexpr std::size_t kMemoryPerJsonByte = 64;

std::size_t memory_to_parse(base::ByteView json);

// Decompresses JSON or a witness in place, if it is compressed, and reserves the additional memory
// from `body`. For JSON, this also reserves the memory for parsing, which a request thus does not
// hold while it arrives or waits in a queue. The call blocks, and returns the errors of
// files::unpack() and BodySource::keep().
// REQUIRES: the request's handler is suspended during the call.
base::Status unpack_in_memory(base::GrowingSecret<std::uint8_t>& content,
                              const files::Wanted& wanted, io::http::BodySource& body);

// Returns the lane for parsing the content: the quick lane if it is small and not compressed.
Lane lane_for(base::ByteView content, files::Kind kind);

}  // namespace zkp::cluster::gateway
