#pragma once

#include <cstdint>
#include <filesystem>
#include <vector>

// Restricts access to files and TCP ports with Landlock, a security module of Linux.
namespace zkp::cluster::worker {

struct AllowedPaths {
  std::filesystem::path writable;               // The path must be a folder.
  std::vector<std::filesystem::path> readable;  // The paths may be files or folders.
  std::vector<std::uint16_t> connect_ports;
  std::uint16_t listen_port = 0;
};

// Says which restrictions the kernel enforces.
struct Restrictions {
  bool files = false;  // Restricting files needs Linux 5.13.
  bool ports = false;  // Restricting ports needs Linux 6.7.
};

// Limits this thread, and the threads that it starts, to the given access and to listening on a
// port that the kernel chooses. Open descriptors stay usable. REQUIRES: no_new_privs is set.
Restrictions restrict_access(const AllowedPaths& access);

}  // namespace zkp::cluster::worker
