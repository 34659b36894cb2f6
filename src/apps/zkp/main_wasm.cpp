// The program zkp in WebAssembly, for Node on any system. It has only the commands for files.
#include <cstdio>
#include <unistd.h>

#include "apps/zkp/only_files.h"
#include "base/os/host.h"

int main(int argc, char** argv) {
  static char buffer[64 << 10];
  std::setvbuf(stdout, buffer, ::isatty(STDOUT_FILENO) == 1 ? _IOLBF : _IOFBF, sizeof buffer);
  const int status = zkp::apps::run_commands_for_files(argc, argv, zkp::base::host::kOutOfMemory);
  std::fflush(stdout);
  return zkp::base::host::call("exit", {status});
}
