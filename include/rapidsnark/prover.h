/* The interface of rapidsnark's prover, for programs that were written for it. New programs use zkp.h.
 *
 * Each function that returns an int returns one of the codes below. After an error it writes a message
 * to `error`, cut to `error_size` bytes including the terminating zero. `error` may be null.
 * Any thread may call any function, and several may use one prover at once.
 *
 * A key that is loaded from `zkey_path` uses the cache in PATH.prepared, if that is there and valid
 * (docs/PREPARED_KEYS.md). Any other file of this name is ignored. */
#ifndef ZKP_RAPIDSNARK_PROVER_H
#define ZKP_RAPIDSNARK_PROVER_H

#define PROVER_OK 0
#define PROVER_ERROR 1
#define PROVER_ERROR_SHORT_BUFFER 2
#define PROVER_INVALID_WITNESS_LENGTH 3

#ifdef __cplusplus
extern "C" {
#endif

/* Sizes of buffers that are large enough for any proof, and for the public signals of a key. */
void groth16_proof_size(unsigned long long* proof_size);
int groth16_public_size_for_zkey_buf(const void* zkey, unsigned long long zkey_size,
                                     unsigned long long* public_size, char* error,
                                     unsigned long long error_size);
int groth16_public_size_for_zkey_file(const char* zkey_path, unsigned long long* public_size,
                                      char* error, unsigned long long error_size);

/* A prover holds a copy of its key. */
int groth16_prover_create(void** prover, const void* zkey, unsigned long long zkey_size,
                          char* error, unsigned long long error_size);
int groth16_prover_create_zkey_file(void** prover, const char* zkey_path, char* error,
                                    unsigned long long error_size);
void groth16_prover_destroy(void* prover);

/* Makes a proof from the bytes of a .wtns, verifies it, and writes it and its public signals as JSON
 * with a terminating zero. The caller sets `*proof_size` and `*public_size` to the sizes of the buffers.
 * Afterwards they are:
 *   PROVER_OK                  the lengths of the texts, without the zero
 *   PROVER_ERROR_SHORT_BUFFER  sizes that are enough for the next call; the buffers are unchanged
 *   other codes                unchanged */
int groth16_prover_prove(void* prover, const void* wtns, unsigned long long wtns_size,
                         char* proof_json, unsigned long long* proof_size, char* public_json,
                         unsigned long long* public_size, char* error,
                         unsigned long long error_size);

/* The same with a key that is loaded for this proof only. */
int groth16_prover(const void* zkey, unsigned long long zkey_size, const void* wtns,
                   unsigned long long wtns_size, char* proof_json, unsigned long long* proof_size,
                   char* public_json, unsigned long long* public_size, char* error,
                   unsigned long long error_size);
int groth16_prover_zkey_file(const char* zkey_path, const void* wtns, unsigned long long wtns_size,
                             char* proof_json, unsigned long long* proof_size, char* public_json,
                             unsigned long long* public_size, char* error,
                             unsigned long long error_size);

#ifdef __cplusplus
}
#endif

#endif
