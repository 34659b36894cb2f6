#pragma once

#include "base/secret.h"
#include "files/unpack.h"
#include "network/http/message.h"

namespace zkp::services::gateway {

// Unpacks a body or a part that is held in memory: JSON or a witness. The content counts towards
// the request's memory as if the client had sent it plain. Blocks.
// Errors: those of files::unpack() and BodySource::keep().
// REQUIRES: the request's handler waits meanwhile.
base::Status make_plain(base::GrowingSecret<std::uint8_t>& content, const files::Wanted& wanted,
                        network::http::BodySource& body);

}  // namespace zkp::services::gateway
