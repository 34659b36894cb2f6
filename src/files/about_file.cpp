#include "files/about_file.h"

namespace zkp::files {

base::Error about_file(const std::string& path, base::Error error) {
  if (error.message.find(path) != std::string::npos) return error;
  const std::size_t colon = error.message.find(": ");
  const bool names_format =
      colon != std::string::npos && path.ends_with("." + error.message.substr(0, colon));
  error.message = path + (names_format ? error.message.substr(colon) : ": " + error.message);
  return error;
}

}  // namespace zkp::files
