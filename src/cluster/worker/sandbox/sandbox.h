#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <string>
#include <thread>
#include <vector>

#include "base/result.h"

// Takes away from a process what it does not need, so that an attacker who controls it gets little.
// The kernel enforces this: Landlock for files and TCP ports (landlock.h), seccomp for everything
// else (system_calls.h). docs/SECURITY.md says what systemd and containers add.
namespace zkp::cluster::worker {

// Lists everything that a process may do on its machine, apart from using memory and time.
struct Needs {
  std::filesystem::path folder;                 // The folder that it may read and write.
  std::vector<std::filesystem::path> readable;  // The files and folders that it may read.
  std::vector<std::string> peers;               // Each HOST:PORT that it may connect to.
  std::string listen;                           // The HOST:PORT at which it may listen.
};

// Confines the process permanently, and logs a warning for each part that the kernel does not
// support, so call it after start_logging(). Creates `folder` if needed; everything in `readable`
// must exist. Fails with invalid_argument if an address is not HOST:PORT, and with internal if
// there are other threads, which would stay unconfined. In a test, a thread other than the main
// thread confines only itself and the threads that it starts.
base::Status enter_sandbox(const Needs& needs);

// Starts a thread that calls `on_lost` once if the process loses a file or folder of `needs`, or a
// resolver file such as /etc/resolv.conf. This happens if that is replaced, as Landlock grants
// access to a file, not to its name. A file of a Kubernetes volume is left out, because each update
// of the volume replaces it. The process must have read it at its start, or need its whole folder.
std::jthread watch_sandbox(const Needs& needs,
                           std::function<void(const std::filesystem::path& file)> on_lost,
                           std::chrono::milliseconds interval = std::chrono::seconds(2));

// Returns whether the sandbox allows connections to HOST:PORT. The kernel checks only ports, so any
// peer's port is allowed at any address. Host names work only if some peer has a host name.
bool allows(const Needs& needs, const std::string& address);

}  // namespace zkp::cluster::worker
