// Implements base/os/host.h for the commands in Node. The program runs on worker threads, and the
// main thread only serves their calls, so it is free for signals (clients/js/src/cli/zkp.ts).
#include "base/os/host.h"

#include <cerrno>
#include <string_view>
#include <utility>

#include <emscripten/em_asm.h>

namespace zkp::base::host {
namespace {

// JavaScript fills in the answer to a call, and sets `is_complete` last.
struct Answer {
  std::int32_t is_complete = 0;
  std::int32_t number = 0;
  char error[24] = {};  // Node's name for the error, such as "ENOENT".
};

int errno_of(std::string_view error) {
#define NAMED(number) {#number, number}
  constexpr std::pair<std::string_view, int> kErrors[] = {
      NAMED(EACCES), NAMED(EAGAIN),       NAMED(EBADF),   NAMED(EBUSY),   NAMED(EDQUOT),
      NAMED(EEXIST), NAMED(EFBIG),        NAMED(EINVAL),  NAMED(EISDIR),  NAMED(ELOOP),
      NAMED(EMFILE), NAMED(ENAMETOOLONG), NAMED(ENODATA), NAMED(ENOENT),  NAMED(ENOMEM),
      NAMED(ENOSPC), NAMED(ENOSYS),       NAMED(ENOTDIR), NAMED(ENOTSUP), NAMED(ENOTTY),
      NAMED(ENXIO),  NAMED(EPERM),        NAMED(EPIPE),   NAMED(EROFS),   NAMED(ETXTBSY),
      NAMED(EXDEV)};
#undef NAMED
  for (const auto& [name, number] : kErrors) {
    if (name == error) return number;
  }
  return EIO;
}

}  // namespace

int call(const char* function, std::initializer_list<Argument> arguments) {
  const Argument name = function;
  Answer answer;
  MAIN_THREAD_ASYNC_EM_ASM("Module.serve($0 >>> 0, $1 >>> 0, $2, $3 >>> 0)", &name,
                           arguments.begin(), arguments.size(), &answer);
  while (__atomic_load_n(&answer.is_complete, __ATOMIC_ACQUIRE) == 0) {
    __builtin_wasm_memory_atomic_wait32(&answer.is_complete, 0, -1);
  }
  if (answer.error[0] == '\0') return answer.number;
  errno = errno_of(answer.error);
  return -1;
}

bool fill_randomly(std::span<std::uint8_t> out) { return call("random", {out}) == 0; }

unsigned cores() { return call("cores"); }

}  // namespace zkp::base::host
