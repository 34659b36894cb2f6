#pragma once

#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/random.h"
#include "base/result.h"

namespace zkp::base {

// Returns two lower-case hexadecimal digits for each byte, without a prefix.
std::string to_hex(ByteView bytes);

// Returns 16 random bytes in hexadecimal, as a name that nobody can guess.
std::string random_id(Random& random);

// Parses an even number of hexadecimal digits, in upper or lower case, without a prefix.
Result<Bytes> from_hex(std::string_view text);

}  // namespace zkp::base
