// The circuit of the working folder, for programs that are linked with libzkp.
#ifndef CIRCUIT_H
#define CIRCUIT_H

#include <zkp.h>

#include "check.h"

typedef struct Circuit {
  zkp_key* key;
  zkp_program* program;
} Circuit;

static inline zkp_error* open_circuit(const zkp_job* job, Circuit* circuit) {
  circuit->program = NULL;
  zkp_error* const error = zkp_key_open("circuit.zkey", job, &circuit->key);
  return error ? error : zkp_program_open("circuit.wasm", job, &circuit->program);
}

// Drops the proof, which the library has verified.
static inline zkp_error* prove(Circuit circuit, File inputs, const zkp_job* job) {
  zkp_buffer *proof, *signals;
  zkp_error* const error =
      zkp_full_prove(circuit.key, circuit.program, inputs.data, inputs.size, job, &proof, &signals);
  zkp_buffer_free(proof);
  zkp_buffer_free(signals);
  return error;
}

static inline void close_circuit(Circuit circuit) {
  zkp_program_free(circuit.program);
  zkp_key_free(circuit.key);
}

#endif
