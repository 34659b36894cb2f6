// Prints the shortest time of several proofs from inputs.
#define _POSIX_C_SOURCE 200809L
#include <time.h>

#include "circuit.h"

static double now_ms(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (double)time.tv_sec * 1e3 + (double)time.tv_nsec / 1e6;
}

int main(void) {
  const File inputs = read_file("input.json");
  Circuit circuit;
  CHECK(!open_circuit(NULL, &circuit));
  double shortest = 0;
  for (int i = 0; i < 20; ++i) {
    const double start = now_ms();
    CHECK(!prove(circuit, inputs, NULL));
    const double time = now_ms() - start;
    if (i == 0 || time < shortest) shortest = time;
  }
  close_circuit(circuit);
  printf("%.0f ms\n", shortest);
  return 0;
}
