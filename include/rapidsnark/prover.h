/* The interface of rapidsnark's prover, for existing programs. New programs should use zkp.h.
 *
 * Each int result is one of the codes below. After an error, a function writes a message to
 * `error`, cut to `error_size` bytes including the terminating zero. `error` may be null. All
 * functions are thread-safe, and several threads may use one prover at once.
 *
 * A key that is loaded from `zkey_path` uses the precomputed data in the file with that path plus
 * ".prepared" (docs/PREPARED_KEYS.md). A missing or invalid file is ignored. */
#ifndef ZKP_RAPIDSNARK_PROVER_H
#define ZKP_RAPIDSNARK_PROVER_H

#define PROVER_OK 0
#define PROVER_ERROR 1
#define PROVER_ERROR_SHORT_BUFFER 2
#define PROVER_INVALID_WITNESS_LENGTH 3

/* Older versions of rapidsnark have `unsigned long` for sizes, and go-rapidsnark insists on that
 * type. It is recognized by a header of its own. Other programs can define this macro. */
#if !defined(ZKP_RAPIDSNARK_SIZE) && defined(__LP64__) && defined(__has_include)
#if __has_include(<select_rapidsnark.h>)
#define ZKP_RAPIDSNARK_SIZE unsigned long
#endif
#endif
#ifndef ZKP_RAPIDSNARK_SIZE
#define ZKP_RAPIDSNARK_SIZE unsigned long long
#endif

#ifdef __cplusplus
extern "C" {
#endif
#ifdef __GNUC__
#pragma GCC visibility push(default)
#endif

/* These functions return buffer sizes that suffice for any proof, and for a key's public
 * signals. */
void groth16_proof_size(ZKP_RAPIDSNARK_SIZE* proof_size);
int groth16_public_size_for_zkey_buf(const void* zkey, ZKP_RAPIDSNARK_SIZE zkey_size,
                                     ZKP_RAPIDSNARK_SIZE* public_size, char* error,
                                     ZKP_RAPIDSNARK_SIZE error_size);
int groth16_public_size_for_zkey_file(const char* zkey_path, ZKP_RAPIDSNARK_SIZE* public_size,
                                      char* error, ZKP_RAPIDSNARK_SIZE error_size);

/* These functions load a key for many proofs. The prover holds its own copy of the key. */
int groth16_prover_create(void** prover, const void* zkey, ZKP_RAPIDSNARK_SIZE zkey_size,
                          char* error, ZKP_RAPIDSNARK_SIZE error_size);
int groth16_prover_create_zkey_file(void** prover, const char* zkey_path, char* error,
                                    ZKP_RAPIDSNARK_SIZE error_size);
void groth16_prover_destroy(void* prover);

/* Makes a proof from the bytes of a .wtns, verifies it, and writes the proof and its public signals
 * as zero-terminated JSON. The caller sets `*proof_size` and `*public_size` to the sizes of the
 * buffers. Their values afterwards depend on the result:
 *   PROVER_OK                  the lengths of the texts, without the zero
 *   PROVER_ERROR_SHORT_BUFFER  sizes that are enough for the next call; the buffers are unchanged
 *   other codes                unchanged */
int groth16_prover_prove(void* prover, const void* wtns, ZKP_RAPIDSNARK_SIZE wtns_size,
                         char* proof_json, ZKP_RAPIDSNARK_SIZE* proof_size, char* public_json,
                         ZKP_RAPIDSNARK_SIZE* public_size, char* error,
                         ZKP_RAPIDSNARK_SIZE error_size);

/* These functions work like groth16_prover_prove(), but load the key for one proof only. */
int groth16_prover(const void* zkey, ZKP_RAPIDSNARK_SIZE zkey_size, const void* wtns,
                   ZKP_RAPIDSNARK_SIZE wtns_size, char* proof_json, ZKP_RAPIDSNARK_SIZE* proof_size,
                   char* public_json, ZKP_RAPIDSNARK_SIZE* public_size, char* error,
                   ZKP_RAPIDSNARK_SIZE error_size);
int groth16_prover_zkey_file(const char* zkey_path, const void* wtns, ZKP_RAPIDSNARK_SIZE wtns_size,
                             char* proof_json, ZKP_RAPIDSNARK_SIZE* proof_size, char* public_json,
                             ZKP_RAPIDSNARK_SIZE* public_size, char* error,
                             ZKP_RAPIDSNARK_SIZE error_size);

#ifdef __GNUC__
#pragma GCC visibility pop
#endif
#ifdef __cplusplus
}
#endif

#endif
