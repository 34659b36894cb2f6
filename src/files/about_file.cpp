#include "files/about_file.h"

#include <fmt/format.h>

namespace zkp::files {

base::Error about_file(const std::string& path, base::Error error) {
  if (error.names_file) return error;
  const bool names_format = path.ends_with(fmt::format(".{}", name_of(error.subject)));
  error.message =
      fmt::format("{}: {}", path, names_format ? text_after_subject(error) : error.message);
  error.names_file = true;
  return error;
}

}  // namespace zkp::files
