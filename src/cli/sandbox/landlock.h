#pragma once

#include <cstdint>
#include <filesystem>
#include <vector>

namespace zkp::apps {

struct Access {
  std::filesystem::path writable;               // a folder
  std::vector<std::filesystem::path> readable;  // files and folders
  std::vector<std::uint16_t> connect_ports;
  std::uint16_t listen_port = 0;
};

// What the kernel enforces from now on.
struct Landlocked {
  bool files = false;  // since Linux 5.13
  bool ports = false;  // since Linux 6.7
};

// Allows this thread, and threads that it starts, only this access to files and TCP ports. What is
// open stays usable. It can also listen on a free port that the kernel chooses.
// REQUIRES: no_new_privs is set.
Landlocked restrict_access(const Access& access);

}  // namespace zkp::apps
