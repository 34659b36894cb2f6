// A program for rapidsnark: from circuit.zkey and witness.wtns, it prints the proof and the public
// signals, a line each.
#include "check.h"
#include "prover.h"

int main(void) {
  const File zkey = read_file("circuit.zkey"), wtns = read_file("witness.wtns");
  unsigned long long proof_size, public_size;
  groth16_proof_size(&proof_size);
  CHECK(groth16_public_size_for_zkey_buf(zkey.data, zkey.size, &public_size, NULL, 0) == PROVER_OK);
  char *const proof = malloc(proof_size), *const signals = malloc(public_size);
  CHECK(groth16_prover(zkey.data, zkey.size, wtns.data, wtns.size, proof, &proof_size, signals,
                       &public_size, NULL, 0) == PROVER_OK);
  printf("%s\n%s\n", proof, signals);
  return 0;
}
