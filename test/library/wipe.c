// No memory that the library gives back to malloc still has the secret input, as text or as a number.
#define _GNU_SOURCE
#include <malloc.h>
#include <string.h>

#include "circuit.h"

static const char kText[] = "1234567890123456789";
static const uint64_t kNumber = 1234567890123456789;
static int leaks;

void __libc_free(void* block);

// Takes the place of glibc's, also in the library.
void free(void* block) {
  if (block == NULL) return;
  const size_t size = malloc_usable_size(block);
  if (memmem(block, size, kText, strlen(kText)) || memmem(block, size, &kNumber, sizeof(kNumber))) {
    __atomic_add_fetch(&leaks, 1, __ATOMIC_RELAXED);
  }
  __libc_free(block);
}

int main(void) {
  const File inputs = read_file("input.json");
  CHECK(leaks == 1);  // the buffer of fread()
  leaks = 0;
  Circuit circuit;
  CHECK(!open_circuit(NULL, &circuit));
  zkp_buffer *wtns, *proof, *signals;
  CHECK(!zkp_calculate_witness(circuit.program, inputs.data, inputs.size, NULL, &wtns));
  const File witness = {(char*)zkp_buffer_data(wtns), zkp_buffer_size(wtns)};
  CHECK(memmem(witness.data, witness.size, &kNumber, sizeof(kNumber)));
  CHECK(!zkp_prove(circuit.key, witness.data, witness.size, NULL, &proof, &signals));
  zkp_buffer_free(wtns);
  CHECK(!prove(circuit, inputs, NULL));
  close_circuit(circuit);
  CHECK(leaks == 0);
  return 0;
}
