/* libzkp: witnesses, proofs and verification for circom circuits, with the files of snarkjs.
 * A key says whether its proofs are Groth16, PLONK or FFLONK.
 *
 * Errors. A function that can fail returns null or a zkp_error, which the caller frees. After an
 * error, its outputs are null. Bad files, bad inputs and null arguments give errors.
 *
 * Ownership. Each zkp_x_free() accepts null. Free a handle only after the calls that use it have
 * returned. Only zkp_key_borrow() keeps a pointer to the caller's bytes.
 *
 * Threads. Any thread may call any function, and several may use the same key, program, verifier or
 * job at once. Calls block. The library installs no signal handlers, sets no limits or allocator
 * options, and prints nothing.
 *
 * Files may be compressed with gzip, zstd, xz or bzip2, on disk and in memory. JSON needs no
 * terminating zero. */
#ifndef ZKP_H
#define ZKP_H

#include <stddef.h>
#include <stdint.h>

#ifdef __GNUC__
#define ZKP_API __attribute__((visibility("default")))
#define ZKP_CHECKED __attribute__((warn_unused_result))
#else
#define ZKP_API
#define ZKP_CHECKED
#endif

#ifdef __cplusplus
extern "C" {
#endif

/* Such as "0.1.0". */
ZKP_API const char* zkp_version(void);

/* --- errors ---------------------------------------------------------------------------------- */

/* The numbers never change. Later versions may add some. */
typedef enum zkp_code {
  ZKP_OK = 0,
  ZKP_INVALID_ARGUMENT = 1, /* a file or an input is malformed, or is of another circuit */
  ZKP_NOT_FOUND = 2,        /* there is no such file, or the key has no cache */
  ZKP_IO_ERROR = 3,         /* a file cannot be read or written */
  ZKP_UNSATISFIED = 4,      /* the inputs or the witness do not satisfy the circuit */
  ZKP_INVALID_PROOF = 5,    /* the proof is well-formed, and does not verify */
  ZKP_CANCELLED = 6,        /* by zkp_job_cancel() */
  ZKP_LIMIT_EXCEEDED = 7,   /* the time or memory of a witness program, or the size of a file */
  ZKP_OUT_OF_MEMORY = 8,    /* or out of threads */
  ZKP_INTERNAL = 9,         /* the witness program trapped, or the library has a bug */
  ZKP_UNSAFE_KEY = 10,      /* anyone can forge proofs with the key, or they show private values */
  ZKP_DEVELOPMENT_KEY = 11  /* the key had no ceremony, so whoever made it can forge proofs */
} zkp_code;

typedef struct zkp_error zkp_error;

/* ZKP_OK for null. */
ZKP_API zkp_code zkp_error_code(const zkp_error* error);
/* For people; "" for null. Contains no value of an input or a witness. Valid as long as the error. */
ZKP_API const char* zkp_error_message(const zkp_error* error);
/* What is wrong, such as "missing_file" or "wrong_input", and which file or argument is at fault,
 * such as "zkey" or "inputs". Each is "" if the code says all that is known, and for null. The texts
 * are valid forever, and their meanings never change: see docs/guides/errors.md. */
ZKP_API const char* zkp_error_reason(const zkp_error* error);
ZKP_API const char* zkp_error_subject(const zkp_error* error);
ZKP_API void zkp_error_free(zkp_error* error);

/* --- results --------------------------------------------------------------------------------- */

/* Bytes that the library returns. A zero follows them, so JSON can be used as a string. */
typedef struct zkp_buffer zkp_buffer;

ZKP_API const char* zkp_buffer_data(const zkp_buffer* buffer);
ZKP_API size_t zkp_buffer_size(const zkp_buffer* buffer);
/* Overwrites the bytes, because a witness is secret. */
ZKP_API void zkp_buffer_free(zkp_buffer* buffer);

/* --- jobs ------------------------------------------------------------------------------------ */

/* The settings of calls, and the means to cancel them. Wherever a function takes a job, null stands
 * for the defaults. Do not change the settings while a call uses the job. */
typedef struct zkp_job zkp_job;

typedef enum zkp_stage {
  ZKP_STAGE_WITNESS = 0,
  ZKP_STAGE_PROOF = 1,
  ZKP_STAGE_PREPARATION = 2 /* only in zkp_key_prepare() */
} zkp_stage;

/* A call runs its callbacks on any of its threads, one at a time, and not after it has returned. They
 * must return normally, and may call zkp_job_cancel(). Within a stage, `fraction` grows from 0 to 1. */
typedef void (*zkp_progress_callback)(void* context, zkp_stage stage, double fraction);
/* One line of circom's log(), without a line feed and with a zero after it. It may be secret. */
typedef void (*zkp_log_callback)(void* context, const char* line, size_t size);

ZKP_API ZKP_CHECKED zkp_error* zkp_job_new(zkp_job** job);
/* At most so many threads, including the caller's. Default, and 0: the cores that the process may use. */
ZKP_API void zkp_job_set_threads(zkp_job* job, unsigned threads);
ZKP_API void zkp_job_set_progress(zkp_job* job, zkp_progress_callback callback, void* context);
/* By default, lines are dropped. */
ZKP_API void zkp_job_set_log(zkp_job* job, zkp_log_callback callback, void* context);
/* The time of one witness. Default, and 0: ten minutes. */
ZKP_API void zkp_job_set_witness_time_ms(zkp_job* job, uint64_t time_ms);
/* The memory of the witness programs that are loaded with this job. Default, and 0: 4 GiB. */
ZKP_API void zkp_job_set_witness_memory(zkp_job* job, uint64_t size_bytes);
/* What zkp_key_prepare() may allocate. The cache has at most half of it. Default, and 0: 4 GiB. */
ZKP_API void zkp_job_set_preparation_memory(zkp_job* job, uint64_t size_bytes);
/* The calls that use this job, now or later, end soon with ZKP_CANCELLED. Does not wait for them.
 * A file that is being read or checked is finished first. */
ZKP_API void zkp_job_cancel(zkp_job* job);
ZKP_API void zkp_job_free(zkp_job* job);

/* --- circuits -------------------------------------------------------------------------------- */

/* A proving key (.zkey). Loading checks it, so load it once for many proofs. */
typedef struct zkp_key zkp_key;

/* Reads the file into memory, and the key's cache if PATH.prepared is one: see "prepared keys".
 * Both may change or disappear afterwards. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_open(const char* path, const zkp_job* job, zkp_key** key);
ZKP_API ZKP_CHECKED zkp_error* zkp_key_from_memory(const void* zkey, size_t size,
                                                   const zkp_job* job, zkp_key** key);
/* Without a copy, such as of a file that the caller has mapped. The bytes need no alignment, and
 * must stay unchanged until the key is freed. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_borrow(const void* zkey, size_t size, const zkp_job* job,
                                              zkp_key** key);
/* The JSON of `snarkjs zkey export verificationkey`. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_export_verification_key(const zkp_key* key,
                                                               zkp_buffer** json);
/* Call this after loading: an unsafe key loads and proves like any other. ZKP_UNSAFE_KEY and
 * ZKP_DEVELOPMENT_KEY have a line for each flaw. Null says that none was found, not that the ceremony
 * was verified. Takes no time. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_check_safety(const zkp_key* key);
/* The memory that the key uses, including borrowed bytes and its cache. */
ZKP_API uint64_t zkp_key_memory_bytes(const zkp_key* key);
ZKP_API void zkp_key_free(zkp_key* key);

/* The witness program that circom writes (.wasm). It runs in a sandbox. From its second witness on,
 * a thread of the lowest priority translates it into a form that is many times faster. */
typedef struct zkp_program zkp_program;

ZKP_API ZKP_CHECKED zkp_error* zkp_program_open(const char* path, const zkp_job* job,
                                                zkp_program** program);
ZKP_API ZKP_CHECKED zkp_error* zkp_program_from_memory(const void* wasm, size_t size,
                                                       const zkp_job* job, zkp_program** program);
/* Grows when the translation is done. */
ZKP_API uint64_t zkp_program_memory_bytes(const zkp_program* program);
/* Ends a translation that is under way, and waits for that. */
ZKP_API void zkp_program_free(zkp_program* program);

/* --- prepared keys --------------------------------------------------------------------------- */

/* A prepared key has a cache, with which its proofs take less time (docs/PREPARED_KEYS.md). A cache
 * has no secrets, and is the same for all CPUs. It can also hold the translation of a witness
 * program, which that program gets in zkp_full_prove().
 *
 * A key may get a cache while it proves. A later one replaces it; after an error, the key is as it
 * was. A cache that is damaged, or of another key or version, gives ZKP_INVALID_ARGUMENT. */

/* Makes a cache and uses it, in the time of 10 to 200 proofs. `r1cs` and `program` may be null. With
 * the .r1cs, most keys gain more. To pause the call, block in its progress callback.
 * Only for Groth16: other keys give ZKP_INVALID_ARGUMENT. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_prepare(zkp_key* key, const void* r1cs, size_t r1cs_size,
                                               const zkp_program* program, const zkp_job* job);
/* For hosts that prepare the keys that are used often. The library prepares none unasked. */
ZKP_API unsigned zkp_proofs_before_preparing(void);

/* Both copy the cache into memory. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_use_cache(zkp_key* key, const void* cache, size_t size,
                                                 const zkp_job* job);
ZKP_API ZKP_CHECKED zkp_error* zkp_key_use_cache_file(zkp_key* key, const char* path,
                                                      const zkp_job* job);

/* Null if the key has a cache, and ZKP_NOT_FOUND if it never had one. Any other error says why
 * zkp_key_open() has ignored the file beside the key, or that the key has dropped a cache that gave
 * an invalid proof. Proofs are valid in each case. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_check_cache(const zkp_key* key);
/* Without a cache, both give the error of zkp_key_check_cache(). */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_export_cache(const zkp_key* key, zkp_buffer** cache);
/* The file gets its name when it is complete. It replaces no .zkey, .r1cs, .wasm or .ptau. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_save_cache(const zkp_key* key, const char* path);

/* --- proofs ---------------------------------------------------------------------------------- */

/* From circom's input.json to the bytes of a .wtns. ZKP_UNSATISFIED if an assertion fails. */
ZKP_API ZKP_CHECKED zkp_error* zkp_calculate_witness(const zkp_program* program,
                                                     const char* inputs_json, size_t inputs_size,
                                                     const zkp_job* job, zkp_buffer** wtns);

/* From a .wtns to the proof.json and public.json of snarkjs. Each proof is verified before it is
 * returned: a wrong witness gives ZKP_UNSATISFIED. */
ZKP_API ZKP_CHECKED zkp_error* zkp_prove(const zkp_key* key, const void* wtns, size_t wtns_size,
                                         const zkp_job* job, zkp_buffer** proof_json,
                                         zkp_buffer** public_json);

/* Both steps. The witness does not leave the library. */
ZKP_API ZKP_CHECKED zkp_error* zkp_full_prove(const zkp_key* key, const zkp_program* program,
                                              const char* inputs_json, size_t inputs_size,
                                              const zkp_job* job, zkp_buffer** proof_json,
                                              zkp_buffer** public_json);

/* --- verification ---------------------------------------------------------------------------- */

/* A verification key (verification_key.json), prepared for many proofs. */
typedef struct zkp_verifier zkp_verifier;

ZKP_API ZKP_CHECKED zkp_error* zkp_verifier_open(const char* path, zkp_verifier** verifier);
ZKP_API ZKP_CHECKED zkp_error* zkp_verifier_from_memory(const char* json, size_t size,
                                                        zkp_verifier** verifier);
/* Call this after loading, like zkp_key_check_safety(): with an unsafe key, zkp_verify() accepts
 * forged proofs. A verification key does not list its contributions, so it shows fewer flaws. */
ZKP_API ZKP_CHECKED zkp_error* zkp_verifier_check_safety(const zkp_verifier* verifier);
ZKP_API void zkp_verifier_free(zkp_verifier* verifier);

/* Null only if the proof is valid. ZKP_INVALID_PROOF and ZKP_INVALID_ARGUMENT reject it; after any
 * other error, it has not been checked. */
ZKP_API ZKP_CHECKED zkp_error* zkp_verify(const zkp_verifier* verifier, const char* proof_json,
                                          size_t proof_size, const char* public_json,
                                          size_t public_size);

#ifdef __cplusplus
}
#endif

#endif
