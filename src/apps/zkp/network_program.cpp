#include "apps/zkp/network_program.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <string_view>
#include <unistd.h>

#include <fmt/format.h>

#include "cli/command/completion.h"
#include "cli/command/network_commands.h"
#include "cli/program/program.h"

namespace zkp::apps {

// The command is always the first argument, because no option before it takes a value. During
// completion, it counts only if it has been typed in full.
bool is_network_command(int argc, char** argv) {
  const bool completes = argc > 1 && argv[1] == kCompleteCommand;
  if (argc < (completes ? 4 : 2)) return false;
  const std::string_view name = argv[completes ? 2 : 1];
  return std::ranges::any_of(kNetworkCommands,
                             [&](const NetworkCommand& command) { return name == command.name; });
}

int become_network_program(char** argv) {
  std::error_code error;
  const std::filesystem::path self = std::filesystem::read_symlink("/proc/self/exe", error);
  if (error) {
    return report_error(
        "zkp",
        {base::ErrorCode::unavailable,
         fmt::format("`zkp {}` needs the program zkp-network, which is in the folder of zkp. "
                     "/proc/self/exe says where that is, but cannot be read: {}",
                     argv[1], error.message())});
  }
  const std::string program = self.parent_path() / "zkp-network";
  // The arguments are the caller's own, and no shell reads them.
  execv(program.c_str(), argv);  // Flawfinder: ignore
  const char* const reason = std::strerror(errno);
  return report_error("zkp",
                      {base::ErrorCode::not_found,
                       fmt::format("`zkp {}` needs the program {}: {}", argv[1], program, reason)});
}

}  // namespace zkp::apps
