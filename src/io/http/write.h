#pragma once

#include <array>
#include <string_view>

#include "io/http/transport.h"

namespace zkp::io::http {

// Writes the texts one after another. Everything that the server sends goes through this function:
// Asio compiles its code again for each type of buffer, which takes the compiler seconds.
Awaitable<boost::system::error_code> write(Transport& stream,
                                           std::array<std::string_view, 3> texts);

}  // namespace zkp::io::http
