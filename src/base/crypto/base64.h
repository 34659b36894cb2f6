#pragma once

#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/result.h"

// Base64 (RFC 4648, section 4), with padding and without line breaks.
namespace zkp::base {

std::string to_base64(ByteView bytes);
// invalid_argument for any text that to_base64() does not return.
Result<Bytes> from_base64(std::string_view text);

// Base64url (section 5), without padding, as JSON Web Signatures have it.
std::string to_base64url(ByteView bytes);
// invalid_argument for any text that to_base64url() does not return.
Result<Bytes> from_base64url(std::string_view text);

}  // namespace zkp::base
