// For LD_PRELOAD: kills the process in place of its Nth call of pwrite64(), which SQLite uses, or of write().
// N is in KILL_AT_PWRITE or KILL_AT_WRITE.
#define _GNU_SOURCE
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include <sys/syscall.h>

static void count_call(const char* variable) {
  static _Atomic long calls;
  const char* last = getenv(variable);
  if (last != NULL && ++calls == atol(last)) raise(SIGKILL);
}

ssize_t pwrite64(int file, const void* bytes, size_t count, off64_t offset) {
  count_call("KILL_AT_PWRITE");
  return syscall(SYS_pwrite64, file, bytes, count, offset);
}

ssize_t write(int file, const void* bytes, size_t count) {
  count_call("KILL_AT_WRITE");
  return syscall(SYS_write, file, bytes, count);
}
