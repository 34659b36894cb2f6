#pragma once

#include <span>
#include <string_view>

#include "network/http/message.h"

namespace zkp::services::gateway {

// A static file that is compiled into the program, and that the gateway serves to browsers.
struct EmbeddedFile {
  std::string_view name, content;
};

// Returns the files of web/, and Chart.js. cmake/embed.cmake generates this function.
std::span<const EmbeddedFile> dashboard_files();
// Returns the documentation's site, which docs/site/build has generated.
std::span<const EmbeddedFile> documentation_files();

// The kinds of code from our own origin that the Content-Security-Policy allows a page to run.
enum class Scripts { javascript, with_webassembly };

// Responds with the named file, or with status 304 if the client has cached it. Fails with
// not_found if there is no such file.
base::Result<network::http::Response> embedded_file(std::span<const EmbeddedFile> files,
                                                    std::string_view name,
                                                    const network::http::Request& request,
                                                    Scripts scripts);

}  // namespace zkp::services::gateway
