// Makes uniform proofs and a cache, writes each random number that the library draws to drawn.bin,
// and waits while the test searches its memory. It keeps the last number on purpose.
#define _GNU_SOURCE
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/syscall.h>

#include "circuit.h"

enum { kScalarBytes = 32 };
static int drawn;

// Takes the place of glibc's, also in the library.
ssize_t getrandom(void* bytes, size_t size, unsigned flags) {
  const ssize_t got = syscall(SYS_getrandom, bytes, size, flags);
  if (got == kScalarBytes) CHECK(write(drawn, bytes, kScalarBytes) == kScalarBytes);
  return got;
}

static void log_line(void* context, const char* line, size_t size) {
  (void)context;
  fprintf(stderr, "%.*s\n", (int)size, line);
}

int main(void) {
  drawn = open("drawn.bin", O_WRONLY | O_CREAT | O_APPEND, 0600);
  const File inputs = read_file("input.json");
  zkp_job* job;
  CHECK(!zkp_job_new(&job));
  zkp_job_set_log(job, log_line, NULL);
  zkp_job_set_warning(job, log_line, NULL);
  Circuit circuit;
  CHECK(!open_circuit(job, &circuit));
  CHECK(!prove(circuit, inputs, job));
  CHECK(!zkp_key_prepare(circuit.key, NULL, 0, circuit.program, job));
  CHECK(!zkp_key_save_cache(circuit.key, "circuit.zkey.prepared"));
  CHECK(!prove(circuit, inputs, job));

  static unsigned char kept[kScalarBytes];
  do {
    getrandom(kept, sizeof kept, 0);
  } while (kept[kScalarBytes - 1] >= 0x30);  // It must be less than the order of the group.
  prctl(PR_SET_PTRACER, getppid());  // The test's other children may then read this memory.
  puts("ready");
  fflush(stdout);
  return getchar() == EOF ? 0 : 1;
}
