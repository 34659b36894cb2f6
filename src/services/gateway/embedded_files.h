#pragma once

#include "network/http/embedded_file.h"

// The files that the gateway serves to browsers. cmake/embed.cmake generates these functions.
namespace zkp::services::gateway {

using network::http::EmbeddedFile;

// Returns the files of web/, and Chart.js.
std::span<const EmbeddedFile> dashboard_files();
// Returns the documentation's site, which docs/site/build has generated.
std::span<const EmbeddedFile> documentation_files();

}  // namespace zkp::services::gateway
