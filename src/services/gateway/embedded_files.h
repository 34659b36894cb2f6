#pragma once

#include <span>
#include <string_view>

#include "network/http/message.h"

namespace zkp::services::gateway {

// A file that is part of the program.
struct EmbeddedFile {
  std::string_view name, content;
};

// The files of web/, and Chart.js. cmake/embed.cmake writes this function.
std::span<const EmbeddedFile> dashboard_files();
// The documentation's site, which docs/site/build has written.
std::span<const EmbeddedFile> documentation_files();

// What the Content-Security-Policy lets a page or worker run, from our own origin.
enum class Scripts { javascript, with_webassembly };

// Responds with the file of this name, or with status 304 if the client has it. not_found if there is none.
base::Result<network::http::Response> embedded_file(std::span<const EmbeddedFile> files,
                                                    std::string_view name,
                                                    const network::http::Request& request,
                                                    Scripts scripts);

}  // namespace zkp::services::gateway
