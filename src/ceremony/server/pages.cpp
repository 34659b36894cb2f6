#include "ceremony/server/pages.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/os/file_calls.h"
#include "base/os/new_file.h"

namespace zkp::ceremony::server {

bool has_page_module(std::string_view curve) {
  return std::ranges::count(page_files(), fmt::format("contribute-{}.wasm", curve),
                            &EmbeddedFile::name) > 0;
}

base::Status write_record_page(const std::filesystem::path& public_folder) {
  const std::filesystem::path assets = public_folder / "assets";
  std::error_code error;
  std::filesystem::create_directory(assets, error);
  if (error) return base::file_error(assets, "make the folder", error.value());
  for (const auto& [name, content] : page_files()) {
    if (name.starts_with("contribut")) continue;
    ZKP_CHECK(base::write_file((name == "index.html" ? public_folder : assets) / name,
                               base::as_bytes(content)));
  }
  return {};
}

}  // namespace zkp::ceremony::server
