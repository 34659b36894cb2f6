// Replaces the operating system for the prover in WebAssembly, which has one thread, no files and
// no environment. As a result, the module imports no WASI functions.
#include <cerrno>

#include <wasi/api.h>

#include "base/os/host.h"

extern "C" {

// Fills the bytes randomly and returns 1, or returns 0 if the platform has no secure generator.
[[clang::import_module("host"), clang::import_name("random")]] int host_random(void* bytes,
                                                                               std::size_t size);
// Returns the value of performance.now().
[[clang::import_module("host"), clang::import_name("now")]] double host_now_ms();

__wasi_errno_t __wasi_clock_time_get(__wasi_clockid_t, __wasi_timestamp_t,
                                     __wasi_timestamp_t* time_ns) {
  *time_ns = static_cast<__wasi_timestamp_t>(host_now_ms() * 1e6);
  return __WASI_ERRNO_SUCCESS;
}

// Output is discarded. Only a failed assertion tries to print, and it traps afterwards.
__wasi_errno_t __wasi_fd_write(__wasi_fd_t, const __wasi_ciovec_t*, size_t, __wasi_size_t*) {
  return __WASI_ERRNO_BADF;
}
__wasi_errno_t __wasi_fd_seek(__wasi_fd_t, __wasi_filedelta_t, __wasi_whence_t,
                              __wasi_filesize_t*) {
  return __WASI_ERRNO_BADF;
}
__wasi_errno_t __wasi_fd_close(__wasi_fd_t) { return __WASI_ERRNO_BADF; }

char* getenv(const char*) { return nullptr; }
void emscripten_notify_memory_growth(std::size_t) {}
}

namespace zkp::base::host {

bool fill_randomly(std::span<std::uint8_t> out) { return host_random(out.data(), out.size()) == 1; }

unsigned cores() { return 1; }

int call(const char* /*function*/, std::initializer_list<Argument> /*arguments*/) {
  errno = ENOSYS;
  return -1;
}

}  // namespace zkp::base::host
