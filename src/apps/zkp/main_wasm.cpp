// The program zkp in WebAssembly, for Node on any system. It has only the commands for files.
#include <cstdio>
#include <new>
#include <stdexcept>
#include <system_error>
#include <unistd.h>

#include "apps/zkp/only_files.h"
#include "base/os/host.h"
#include "cli/program/program.h"

namespace zkp::apps {
namespace {

int run_in_memory_limit(int argc, char** argv) {
  const base::Error no_memory{base::ErrorCode::resource_exhausted, base::host::kOutOfMemory};
  try {
    return cli::run_command(argc, argv, add_only_commands_for_files);
  } catch (const std::bad_alloc&) {
    return cli::report_error("zkp", no_memory);
  } catch (const std::length_error&) {
    return cli::report_error("zkp", no_memory);
  } catch (const std::system_error& error) {  // fmt throws this if it cannot print.
    return cli::report_error("zkp", {base::ErrorCode::unavailable, error.what()});
  }
}

}  // namespace
}  // namespace zkp::apps

int main(int argc, char** argv) {
  static char buffer[64 << 10];
  std::setvbuf(stdout, buffer, ::isatty(STDOUT_FILENO) == 1 ? _IOLBF : _IOFBF, sizeof buffer);
  const int status = zkp::apps::run_in_memory_limit(argc, argv);
  std::fflush(stdout);
  return zkp::base::host::call("exit", {status});
}
