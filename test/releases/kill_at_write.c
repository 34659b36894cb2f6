// For LD_PRELOAD: kills the process in place of its Nth write to a database. N is in KILL_AT_WRITE.
#define _GNU_SOURCE
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include <sys/syscall.h>

ssize_t pwrite64(int file, const void* bytes, size_t count, off64_t offset) {
  static _Atomic long writes;
  if (++writes == atol(getenv("KILL_AT_WRITE"))) raise(SIGKILL);
  return syscall(SYS_pwrite64, file, bytes, count, offset);
}
