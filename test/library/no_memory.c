// Proves in new processes with more and more address space, until it is enough. With too little,
// the library must say so, and work again when the limit is lifted.
#define _POSIX_C_SOURCE 200809L
#include <unistd.h>

#include <sys/resource.h>
#include <sys/wait.h>

#include "circuit.h"

static rlim_t used_bytes(void) {
  FILE* const file = fopen("/proc/self/statm", "r");
  unsigned long pages;
  CHECK(file != NULL && fscanf(file, "%lu", &pages) == 1);
  fclose(file);
  return pages * (rlim_t)sysconf(_SC_PAGESIZE);
}

// The second proof starts a translation.
static zkp_code prove_within(rlim_t more_bytes, File inputs) {
  zkp_job* job;
  CHECK(!zkp_job_new(&job));
  zkp_job_set_witness_memory(job, 16 << 20);  // a witness reserves all of it
  zkp_job_set_threads(job, 2);                // with more, oneTBB aborts if it cannot start one
  struct rlimit before;
  CHECK(getrlimit(RLIMIT_AS, &before) == 0);
  const struct rlimit limit = {used_bytes() + more_bytes, before.rlim_max};
  CHECK(setrlimit(RLIMIT_AS, &limit) == 0);
  Circuit circuit;
  zkp_error* error = open_circuit(job, &circuit);
  const int opened = !error;
  for (int i = 0; i < 2 && !error; ++i) error = prove(circuit, inputs, job);
  CHECK(setrlimit(RLIMIT_AS, &before) == 0);

  printf("%s\n", error ? zkp_error_message(error) : "enough");
  CHECK(!opened || !prove(circuit, inputs, job));
  close_circuit(circuit);
  return zkp_error_code(error);
}

int main(void) {
  const File inputs = read_file("input.json");
  for (rlim_t more_bytes = 0;; more_bytes += more_bytes / 8 + (1 << 20)) {
    printf("%lu KiB: ", (unsigned long)(more_bytes >> 10));
    fflush(stdout);
    const pid_t child = fork();
    CHECK(child >= 0);
    if (child == 0) exit((int)prove_within(more_bytes, inputs));
    int status;
    CHECK(waitpid(child, &status, 0) == child);
    CHECK(!WIFSIGNALED(status));
    if (more_bytes > 0 && WEXITSTATUS(status) == ZKP_OK) return 0;
    CHECK(WEXITSTATUS(status) == ZKP_OUT_OF_MEMORY);
  }
}
