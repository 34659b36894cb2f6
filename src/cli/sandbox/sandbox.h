#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <thread>
#include <vector>

#include "base/result.h"

// Takes away from a process what it does not need, so that an attacker who controls it gets little.
// The kernel enforces this: Landlock for files and TCP ports (landlock.h), seccomp for everything
// else (system_calls.h). docs/SECURITY.md says what systemd and containers add.
namespace zkp::apps {

// All that a process may do with its machine, apart from using memory and time.
struct Needs {
  std::filesystem::path folder;                 // reads and writes it
  std::vector<std::filesystem::path> readable;  // reads these files and folders
  std::vector<std::string> peers;               // connects to these HOST:PORT
  std::string listen;                           // accepts connections at this HOST:PORT
};

// Confines the process for ever. Makes `folder` if it does not exist; everything in `readable` must
// exist. Call this after start_logging().
//
// Logs a warning for each part that the kernel does not support. invalid_argument if an address is
// not HOST:PORT. internal if the process has other threads, because they would stay free.
// In a test, a thread other than the first confines only itself and the threads that it starts.
base::Status enter_sandbox(const Needs& needs);

// The kernel allows a file, and not its name. So a file such as /etc/resolv.conf is lost when another
// one takes its place. The thread calls `on_lost` once if that happens.
std::jthread watch_resolver(std::function<void(const std::filesystem::path& file)> on_lost);

// False if the sandbox forbids connections to HOST:PORT. The kernel knows only ports, so it allows
// the ports of all peers at any address. Host names need a peer that has one.
bool allows(const Needs& needs, const std::string& address);

}  // namespace zkp::apps
