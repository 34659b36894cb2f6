#pragma once

#include <span>
#include <string_view>

#include "io/http/message.h"

namespace zkp::io::http {

// A static file that is compiled into the program (cmake/embed.cmake), and served to browsers.
struct EmbeddedFile {
  std::string_view name, content;
};

// The kinds of code from our own origin that the Content-Security-Policy allows a page to run.
enum class Scripts { javascript, with_webassembly };

// Responds with the named file, or with status 304 if the client has cached it. Fails with
// not_found if there is no such file.
base::Result<Response> embedded_file(std::span<const EmbeddedFile> files, std::string_view name,
                                     const Request& request, Scripts scripts);

}  // namespace zkp::io::http
