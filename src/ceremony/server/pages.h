#pragma once

#include <filesystem>

#include "io/http/embedded_file.h"

namespace zkp::ceremony::server {

using io::http::EmbeddedFile;

// Returns the files of web/ceremony, and those of the dashboard that they use. cmake/embed.cmake
// generates this function.
std::span<const EmbeddedFile> page_files();

// Returns whether the page can contribute on this curve. That needs WebAssembly, which only the
// packages and docs/site/add-prover build.
bool has_page_module(std::string_view curve);

// Writes the page that shows the record, so that any web server can publish the folder.
base::Status write_record_page(const std::filesystem::path& public_folder);

}  // namespace zkp::ceremony::server
