// Prints the seconds that each of several proofs from inputs takes.
#define _POSIX_C_SOURCE 200809L
#include <time.h>

#include "circuit.h"

static double now_s(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (double)time.tv_sec + (double)time.tv_nsec / 1e9;
}

int main(void) {
  const File inputs = read_file("input.json");
  Circuit circuit;
  CHECK(!open_circuit(NULL, &circuit));
  for (int i = 0; i < 20; ++i) {
    const double start = now_s();
    CHECK(!prove(circuit, inputs, NULL));
    printf("%.6f\n", now_s() - start);
  }
  close_circuit(circuit);
  return 0;
}
