// Prints the milliseconds of each of several proofs from inputs. See systems.py.
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <zkp.h>

static void check(zkp_error* error) {
  if (error == NULL) return;
  fprintf(stderr, "%s\n", zkp_error_message(error));
  exit(1);
}

static double now_ms(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (double)time.tv_sec * 1e3 + (double)time.tv_nsec / 1e6;
}

int main(int argc, char** argv) {
  if (argc != 4) return fputs("usage: library_speed ZKEY WASM PROOFS <INPUTS\n", stderr), 2;
  static char inputs[1 << 22];
  const size_t size = fread(inputs, 1, sizeof inputs, stdin);
  zkp_key* key = NULL;
  zkp_program* program = NULL;
  check(zkp_key_open(argv[1], NULL, &key));
  check(zkp_program_open(argv[2], NULL, &program));
  for (int i = atoi(argv[3]); i > 0; --i) {
    zkp_buffer *proof = NULL, *signals = NULL;
    const double start = now_ms();
    check(zkp_full_prove(key, program, inputs, size, NULL, &proof, &signals));
    printf("%f\n", now_ms() - start);
    zkp_buffer_free(proof);
    zkp_buffer_free(signals);
  }
  return 0;
}
