// Forks before, during and after the translation of the witness program. Each child proves with the
// circuit of its parent, gets that translated, and proves with a uniform circuit of its own.
#define _POSIX_C_SOURCE 200809L
#include <poll.h>
#include <unistd.h>

#include <sys/wait.h>

#include "circuit.h"

static uint64_t untranslated_bytes;

static void wait_for_translation(Circuit circuit) {
  while (zkp_program_memory_bytes(circuit.program) == untranslated_bytes) poll(NULL, 0, 10);
}

static void prove_in_a_child(Circuit inherited, File inputs) {
  const pid_t child = fork();
  CHECK(child >= 0);
  if (child == 0) {
    alarm(300);
    CHECK(!prove(inherited, inputs, NULL));
    wait_for_translation(inherited);
    close_circuit(inherited);
    Circuit own;
    CHECK(!open_circuit(NULL, &own) && !prove(own, inputs, NULL));
    close_circuit(own);
    exit(0);
  }
  int status;
  CHECK(waitpid(child, &status, 0) == child);
  CHECK(!WIFSIGNALED(status) && WEXITSTATUS(status) == 0);
}

int main(void) {
  const File inputs = read_file("input.json");
  // Only the timing "fastest" translates in the background.
  zkp_job* job;
  CHECK(!zkp_job_new(&job) && !zkp_job_set_timing(job, "fastest"));
  Circuit circuit;
  CHECK(!open_circuit(job, &circuit) && !prove(circuit, inputs, NULL));
  zkp_job_free(job);
  untranslated_bytes = zkp_program_memory_bytes(circuit.program);
  prove_in_a_child(circuit, inputs);

  zkp_buffer* wtns;
  CHECK(!zkp_calculate_witness(circuit.program, inputs.data, inputs.size, NULL, &wtns));
  prove_in_a_child(circuit, inputs);

  alarm(600);
  wait_for_translation(circuit);
  CHECK(!prove(circuit, inputs, NULL));
  prove_in_a_child(circuit, inputs);
  close_circuit(circuit);
  return 0;
}
