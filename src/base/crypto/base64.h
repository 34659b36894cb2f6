#pragma once

#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/result.h"

// Converts between bytes and base64 (RFC 4648, section 4), with padding and without line breaks.
namespace zkp::base {

std::string to_base64(ByteView bytes);
// Fails with invalid_argument for any text that to_base64() cannot return.
Result<Bytes> from_base64(std::string_view text);

// Encodes as base64url (section 5) without padding, which JSON Web Signatures use.
std::string to_base64url(ByteView bytes);
// Fails with invalid_argument for any text that to_base64url() cannot return.
Result<Bytes> from_base64url(std::string_view text);

}  // namespace zkp::base
