// Counts the threads that the library starts in a new process, and exits while they run.
#define _POSIX_C_SOURCE 200809L
#include <dirent.h>

#include "circuit.h"

static int thread_count(void) {
  DIR* const folder = opendir("/proc/self/task");
  CHECK(folder != NULL);
  int entries = 0;
  while (readdir(folder) != NULL) ++entries;
  closedir(folder);
  return entries - 2;
}

int main(void) {
  const File inputs = read_file("input.json");
  zkp_job* job;
  Circuit circuit;
  CHECK(!zkp_job_new(&job));
  zkp_job_set_threads(job, 1);
  CHECK(!open_circuit(job, &circuit) && !prove(circuit, inputs, job));
  CHECK(thread_count() == 1);

  zkp_buffer* wtns;
  CHECK(!zkp_calculate_witness(circuit.program, inputs.data, inputs.size, job, &wtns));
  CHECK(thread_count() <= 2);  // with the translation
  return 0;
}
