#include "cli/program/data_folder.h"

#include <cstdlib>
#include <filesystem>

namespace zkp::apps {

std::string default_data_dir() {
  if (const char* data = std::getenv("XDG_DATA_HOME"); data != nullptr && *data != 0) {
    return (std::filesystem::path(data) / "zkp").string();
  }
  const char* home = std::getenv("HOME");
  return (std::filesystem::path(home == nullptr ? "." : home) / ".local/share/zkp").string();
}

}  // namespace zkp::apps
