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

// Lists everything that a process may do on its machine, apart from using memory and time.
struct Needs {
  std::filesystem::path folder;                 // It may read and write this folder.
  std::vector<std::filesystem::path> readable;  // It may read these files and folders.
  std::vector<std::string> peers;               // It may connect to each HOST:PORT.
  std::string listen;                           // It may accept connections at this HOST:PORT.
};

// Confines the process permanently, and logs a warning for each part that the kernel does not
// support, so call it after start_logging(). Creates `folder` if needed; everything in `readable`
// must exist. Fails with invalid_argument if an address is not HOST:PORT, and with internal if
// there are other threads, which would stay unconfined. In a test, a thread other than the main
// thread confines only itself and the threads that it starts.
base::Status enter_sandbox(const Needs& needs);

// Landlock grants access to a file, not to its name, so the process loses access to a file such as
// /etc/resolv.conf if that is replaced. The returned thread then calls `on_lost` once.
std::jthread watch_resolver(std::function<void(const std::filesystem::path& file)> on_lost);

// Returns whether the sandbox allows connections to HOST:PORT. The kernel checks only ports, so any
// peer's port is allowed at any address. Host names work only if some peer has a host name.
bool allows(const Needs& needs, const std::string& address);

}  // namespace zkp::apps
