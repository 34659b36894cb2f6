#pragma once

#include "io/http/embedded_file.h"

// The files that the gateway serves to browsers. cmake/embed.cmake generates these functions.
namespace zkp::cluster::gateway {

using io::http::EmbeddedFile;

// Returns the files of web/, and Chart.js.
std::span<const EmbeddedFile> dashboard_files();
// Returns the documentation's site, which docs/site/build has generated.
std::span<const EmbeddedFile> documentation_files();

}  // namespace zkp::cluster::gateway
