#include "base/os/process.h"

#include <cstdlib>
#include <unistd.h>

#include <sys/ioctl.h>
#include <sys/resource.h>
#if defined(__linux__)
#include <sys/prctl.h>
#endif

namespace zkp::base {

int process_id() { return ::getpid(); }

std::string environment_variable(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

void forbid_core_dumps() {
#if defined(__linux__)  // RLIMIT_CORE does not apply there if core dumps are piped to a program.
  ::prctl(PR_SET_DUMPABLE, 0);
#else
  const rlimit none{};
  ::setrlimit(RLIMIT_CORE, &none);
#endif
}

void prepare_standard_streams() {}

bool is_terminal(int descriptor) { return ::isatty(descriptor) == 1; }

std::size_t terminal_columns(int descriptor) {
  winsize size{};
  return is_terminal(descriptor) && ::ioctl(descriptor, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

}  // namespace zkp::base
