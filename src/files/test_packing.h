#pragma once

#include <cstdlib>
#include <string>

#include <fmt/format.h>

#include "base/os/test_files.h"

namespace zkp::files {

// Gives tests the output of a shell command, such as "gzip" or "iconv -t UTF-16", for this input.
inline std::string piped_through(std::string_view command, std::string_view content) {
  const base::TemporaryFolder folder;
  ZKP_ASSERT(base::write_file(folder.path() / "in", base::as_bytes(content)).ok());
  const std::string line = fmt::format("cd '{}' && ({}) <in >out", folder.path().native(), command);
  ZKP_ASSERT(std::system(line.c_str()) == 0);
  return base::read_file(folder.path() / "out").value();
}

}  // namespace zkp::files
