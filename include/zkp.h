/* libzkp calculates witnesses, and makes and verifies proofs, for circom circuits. It uses the
 * files of snarkjs. A key determines whether its proofs are Groth16, PLONK or FFLONK.
 *
 * Errors. A function that can fail returns null or a zkp_error, which the caller frees. After an
 * error, its outputs are null. Bad files, bad inputs and null arguments give errors.
 *
 * Ownership. Each zkp_x_free() accepts null. Free a handle only after the calls that use it have
 * returned. Only zkp_key_borrow() keeps a pointer to the caller's bytes.
 *
 * Threads. All functions are thread-safe, and several threads may use the same key, program,
 * verifier or job at once. Calls block. The library installs no signal handlers, sets no limits or
 * allocator options, and prints nothing.
 *
 * Forks. The child of a fork() can use its parent's handles, and starts threads of its own. Do not
 * fork while another thread is in a call, unless the child makes no calls.
 *
 * Paths. On Windows, they are UTF-8, whatever the code page of the program.
 *
 * Unsafe keys. If anyone can forge proofs with a key, no proof is valid under it, and it is not
 * exported for a chain. For tests, ZKP_ALLOW_INSECURE_SETUP=true lifts both rules. Like
 * ZKP_REDUCE_INPUTS, the variable is read once, and may also be 1, yes or on.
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

/* Returns the library's version, such as "0.1.0". */
ZKP_API const char* zkp_version(void);

/* --- errors ---------------------------------------------------------------------------------- */

/* The numbers of the error codes never change. Later versions may add codes. */
typedef enum zkp_code {
  ZKP_OK = 0,
  ZKP_INVALID_ARGUMENT = 1, /* A file or input is malformed, or belongs to another circuit. */
  ZKP_NOT_FOUND = 2,        /* The file does not exist, or the key has no cache. */
  ZKP_IO_ERROR = 3,         /* A file cannot be read or written. */
  ZKP_UNSATISFIED = 4,      /* The inputs or the witness do not satisfy the circuit. */
  ZKP_INVALID_PROOF = 5,    /* The proof is well-formed but does not verify. */
  ZKP_CANCELLED = 6,        /* zkp_job_cancel() was called. */
  ZKP_LIMIT_EXCEEDED = 7,   /* A witness needs too much time or memory, or a file is too big. */
  ZKP_OUT_OF_MEMORY = 8,    /* Memory or threads have run out. */
  ZKP_INTERNAL = 9,         /* The witness program trapped, or the library has a bug. */
  ZKP_UNSAFE_KEY = 10,      /* Anyone can forge proofs, or proofs reveal private values. */
  ZKP_DEVELOPMENT_KEY = 11, /* The key had no ceremony, so its creator can forge proofs. */
  ZKP_VARIABLE_TIME = 12    /* The time of a witness program can reveal its inputs. */
} zkp_code;

typedef struct zkp_error zkp_error;

/* Returns the error's code, or ZKP_OK for null. */
ZKP_API zkp_code zkp_error_code(const zkp_error* error);
/* Returns a message for people, or "" for null. It contains no value of an input or a witness, and
 * is valid until the error is freed. */
ZKP_API const char* zkp_error_message(const zkp_error* error);
/* The reason says what is wrong, such as "missing_file", and the subject says which file or
 * argument is at fault, such as "zkey". Each is "" if it is unknown or the error is null. The
 * strings are valid forever, and their meanings never change: see docs/guides/errors.md. */
ZKP_API const char* zkp_error_reason(const zkp_error* error);
ZKP_API const char* zkp_error_subject(const zkp_error* error);
ZKP_API void zkp_error_free(zkp_error* error);

/* --- results --------------------------------------------------------------------------------- */

/* Bytes that the library returns. A zero follows them, so JSON can be used as a string. */
typedef struct zkp_buffer zkp_buffer;

ZKP_API const char* zkp_buffer_data(const zkp_buffer* buffer);
ZKP_API size_t zkp_buffer_size(const zkp_buffer* buffer);
/* Wipes the bytes before it frees them, because a witness is secret. */
ZKP_API void zkp_buffer_free(zkp_buffer* buffer);

/* --- jobs ------------------------------------------------------------------------------------ */

/* A job holds the settings of calls, and can cancel them. Wherever a function takes a job, null
 * selects the defaults. Do not change the settings while a call uses the job. */
typedef struct zkp_job zkp_job;

typedef enum zkp_stage {
  ZKP_STAGE_WITNESS = 0,
  ZKP_STAGE_PROOF = 1,
  ZKP_STAGE_PREPARATION = 2 /* The preparation of a key has only this stage. */
} zkp_stage;

/* A call runs its callbacks on any of its threads, one at a time, and never after it has returned.
 * They must return normally, and may call zkp_job_cancel(). In each stage, `fraction` goes from 0
 * to 1. */
typedef void (*zkp_progress_callback)(void* context, zkp_stage stage, double fraction);
/* Gets a line of circom's log(), zero-terminated and without a line feed. It may be secret. */
typedef void (*zkp_log_callback)(void* context, const char* line, size_t size);

ZKP_API ZKP_CHECKED zkp_error* zkp_job_new(zkp_job** job);
/* Limits the threads, including the caller's. The default, 0, means all cores of the process. */
ZKP_API void zkp_job_set_threads(zkp_job* job, unsigned threads);
ZKP_API void zkp_job_set_progress(zkp_job* job, zkp_progress_callback callback, void* context);
/* Without this callback, log lines are dropped. */
ZKP_API void zkp_job_set_log(zkp_job* job, zkp_log_callback callback, void* context);
/* Gets a line for each of the first inputs that may not be what was meant, such as one that was
 * reduced on request. The line names the input, but not its value. It also gets the warnings that
 * the section "timing" describes. By default, all are dropped. */
ZKP_API void zkp_job_set_warning(zkp_job* job, zkp_log_callback callback, void* context);
/* An input with a magnitude of r or more would become another number, so it gives
 * ZKP_INVALID_ARGUMENT. If `reduce` is not 0, it is taken modulo r, as in snarkjs. The variable
 * ZKP_REDUCE_INPUTS=true, which is read once, does that for null and for jobs without this setting. */
ZKP_API void zkp_job_set_reduce_inputs(zkp_job* job, int reduce);
/* Limits the time for calculating one witness. The default, 0, means ten minutes. The translation
 * for the first uniform witness does not count. It may take ten times as long, up to ten minutes. */
ZKP_API void zkp_job_set_witness_time_ms(zkp_job* job, uint64_t time_ms);
/* Limits the memory of witness programs that this job loads. The maximum is 4 GiB. With the
 * default, 0, a program may take that much, and its translation half of the machine's memory. */
ZKP_API void zkp_job_set_witness_memory(zkp_job* job, uint64_t size_bytes);
/* Limits the memory that zkp_key_prepare() allocates. The cache that it makes takes at most half of
 * this size. The default, 0, means 4 GiB. */
ZKP_API void zkp_job_set_preparation_memory(zkp_job* job, uint64_t size_bytes);
/* Makes the current and future calls of this job end soon with ZKP_CANCELLED, without waiting for
 * them. A call that is reading or checking a file finishes that first. */
ZKP_API void zkp_job_cancel(zkp_job* job);
ZKP_API void zkp_job_free(zkp_job* job);

/* --- circuits -------------------------------------------------------------------------------- */

/* A proving key: a .zkey or an .arkzkey. Loading checks it, which takes time, so load it once for
 * many proofs. */
typedef struct zkp_key zkp_key;

/* Reads the key into memory, and its cache if PATH.prepared is valid: see "prepared keys". Both
 * files may change or disappear afterwards. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_open(const char* path, const zkp_job* job, zkp_key** key);
ZKP_API ZKP_CHECKED zkp_error* zkp_key_from_memory(const void* zkey, size_t size,
                                                   const zkp_job* job, zkp_key** key);
/* Uses the caller's bytes, such as a mapped file, without a copy. They need no alignment, and must
 * stay unchanged until the key is freed. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_borrow(const void* zkey, size_t size, const zkp_job* job,
                                              zkp_key** key);
/* Outputs the JSON that `snarkjs zkey export verificationkey` writes. If anyone can forge proofs and
 * that JSON would hide it, it has the further member "anyone_can_forge_proofs". */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_export_verification_key(const zkp_key* key,
                                                               zkp_buffer** json);
/* Returns the key's flaws, which do not keep it from proving. The messages of ZKP_UNSAFE_KEY and
 * ZKP_DEVELOPMENT_KEY have a line for each flaw. Null means that no flaw was found, not that the
 * ceremony was verified. The call returns at once. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_check_safety(const zkp_key* key);
/* Returns the memory that the key uses, including borrowed bytes and its cache. */
ZKP_API uint64_t zkp_key_memory_bytes(const zkp_key* key);
ZKP_API void zkp_key_free(zkp_key* key);

/* The witness program that circom writes (.wasm). It runs in a sandbox. Starting with its second
 * witness, a low-priority thread translates it into a form that is many times faster. It can
 * also be a witness graph, which is translated when it is loaded, and checks no assertions. */
typedef struct zkp_program zkp_program;

/* If the program's .r1cs lies beside it or beside its folder NAME_js, zkp_full_prove() refuses a key
 * that was made for other constraints, with the reason "mismatch". zkp_prove() does the same with the
 * .r1cs beside a key of zkp_key_open(). */
ZKP_API ZKP_CHECKED zkp_error* zkp_program_open(const char* path, const zkp_job* job,
                                                zkp_program** program);
ZKP_API ZKP_CHECKED zkp_error* zkp_program_from_memory(const void* wasm, size_t size,
                                                       const zkp_job* job, zkp_program** program);
/* Returns the memory that the program uses, which grows when the translation is done. */
ZKP_API uint64_t zkp_program_memory_bytes(const zkp_program* program);
/* Stops a running translation and waits for it, before it frees the program. */
ZKP_API void zkp_program_free(zkp_program* program);

/* --- timing ---------------------------------------------------------------------------------- */

/* With the timing "uniform", which is the default, the work for a witness and its proof is the same
 * for all inputs. With "fastest", the time of a call can reveal private inputs (docs/SECURITY.md).
 *
 * A call has the timing that its job names. Otherwise it has the one that was named for its key or
 * program, by the job that loaded or prepared it. If those two differ, it is "uniform". If nothing
 * names a timing, the variable ZKP_TIMING does, which is read once. If that is misspelt, calls fail.
 *
 * The first uniform call with a program translates it. If its time can still depend on its inputs,
 * the first job that has a warning callback is told so. A job that gives a key a cache for "fastest"
 * is told if the key's proofs will leave that cache unused. */

/* Takes "uniform" or "fastest", and "default" means "uniform". Anything else gives
 * ZKP_INVALID_ARGUMENT. */
ZKP_API ZKP_CHECKED zkp_error* zkp_job_set_timing(zkp_job* job, const char* timing);
/* Returns the timing of proofs whose jobs name none. The string is valid forever. It is "" for null. */
ZKP_API const char* zkp_key_timing(const zkp_key* key);
/* Names the timing "uniform" for a key, so that ZKP_TIMING does not apply to it. */
ZKP_API void zkp_key_make_uniform(zkp_key* key);
/* Does the same for a program, and translates it now unless that is done. ZKP_VARIABLE_TIME is a
 * warning to show: the program works, but its time can depend on its inputs. */
ZKP_API ZKP_CHECKED zkp_error* zkp_program_make_uniform(zkp_program* program, const zkp_job* job);

/* --- prepared keys --------------------------------------------------------------------------- */

/* A prepared key has a cache of precomputed data that speeds up proofs (docs/PREPARED_KEYS.md). A
 * cache has nothing of any witness that was proved, and is the same for all CPUs. It can also hold
 * the translation of a witness program, which zkp_full_prove() then uses.
 *
 * It is safe to give a key a cache while other threads prove with it. A new cache replaces the old
 * one, and an error leaves the key unchanged. A cache that is damaged or for another key or version
 * gives ZKP_INVALID_ARGUMENT. */

/* Makes a cache and uses it, which takes as long as 10 to 300 proofs. `r1cs` and `program` may be
 * null, but most keys gain more with the .r1cs. To pause the call, block in its progress callback.
 * Keys for other proof systems than Groth16 give ZKP_INVALID_ARGUMENT.
 *
 * The cache has the timing of this call. A cache for "fastest" is left unused by uniform proofs. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_prepare(zkp_key* key, const void* r1cs, size_t r1cs_size,
                                               const zkp_program* program, const zkp_job* job);

/* An example of the circuit's values: the bytes of an input.json or of a .wtns. */
typedef struct zkp_reference {
  const void* data;
  size_t size;
} zkp_reference;

/* Works like zkp_key_prepare(), and later proofs pay only for the values in which their witnesses
 * differ from the references. The cache reveals the references, so they must be made-up or public
 * data. The time of a proof shows roughly how much its witness differs from them, so they need the
 * timing "fastest". If nothing names a timing, they name that one for the key.
 *
 * References that are inputs need `program`. All references are checked before the long work, with
 * the errors of zkp_calculate_witness() and zkp_prove(), except that a .wtns need not satisfy the
 * constraints. The message of such an error begins with the index, as in "references[0]: ".
 *
 * `saving` may be null. It gets the predicted share of a proof's time, from 0 to 1, that the
 * references save if the witness is like them. After an error, it is 0. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_prepare_with_references(
    zkp_key* key, const void* r1cs, size_t r1cs_size, const zkp_program* program,
    const zkp_reference* references, size_t reference_count, const zkp_job* job, double* saving);

/* Returns the number of proofs with one key after which the application should prepare that key.
 * The library never prepares a key by itself. */
ZKP_API unsigned zkp_proofs_before_preparing(void);

/* These functions make the key use an existing cache. Both copy the cache into memory. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_use_cache(zkp_key* key, const void* cache, size_t size,
                                                 const zkp_job* job);
ZKP_API ZKP_CHECKED zkp_error* zkp_key_use_cache_file(zkp_key* key, const char* path,
                                                      const zkp_job* job);

/* Returns null if the key has a cache, and ZKP_NOT_FOUND if it never had one. Any other error says
 * why zkp_key_open() ignored the file beside the key, or that the key dropped a cache that gave an
 * invalid proof. Such a proof is never returned: the library makes it again without the cache. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_check_cache(const zkp_key* key);
/* The next two functions output the key's cache, to a buffer or to a file. If the key has no cache,
 * they return the error of zkp_key_check_cache(). */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_export_cache(const zkp_key* key, zkp_buffer** cache);
/* Writes the file atomically, and refuses to replace a .zkey, .r1cs, .wasm or .ptau. */
ZKP_API ZKP_CHECKED zkp_error* zkp_key_save_cache(const zkp_key* key, const char* path);

/* --- proofs ---------------------------------------------------------------------------------- */

/* Calculates a .wtns from circom's input.json. Returns ZKP_UNSATISFIED if an assertion fails. */
ZKP_API ZKP_CHECKED zkp_error* zkp_calculate_witness(const zkp_program* program,
                                                     const char* inputs_json, size_t inputs_size,
                                                     const zkp_job* job, zkp_buffer** wtns);

/* Makes the proof.json and public.json of snarkjs from a .wtns. Each proof is verified before it is
 * returned, so a wrong witness gives ZKP_UNSATISFIED. */
ZKP_API ZKP_CHECKED zkp_error* zkp_prove(const zkp_key* key, const void* wtns, size_t wtns_size,
                                         const zkp_job* job, zkp_buffer** proof_json,
                                         zkp_buffer** public_json);

/* Calculates the witness and proves it. The witness does not leave the library. */
ZKP_API ZKP_CHECKED zkp_error* zkp_full_prove(const zkp_key* key, const zkp_program* program,
                                              const char* inputs_json, size_t inputs_size,
                                              const zkp_job* job, zkp_buffer** proof_json,
                                              zkp_buffer** public_json);

/* --- verification ---------------------------------------------------------------------------- */

/* A verification key (verification_key.json), with precomputed data for many proofs. */
typedef struct zkp_verifier zkp_verifier;

ZKP_API ZKP_CHECKED zkp_error* zkp_verifier_open(const char* path, zkp_verifier** verifier);
ZKP_API ZKP_CHECKED zkp_error* zkp_verifier_from_memory(const char* json, size_t size,
                                                        zkp_verifier** verifier);
/* Works like zkp_key_check_safety(). A verification key does not list its contributions, so fewer
 * flaws show in one that another program has exported. */
ZKP_API ZKP_CHECKED zkp_error* zkp_verifier_check_safety(const zkp_verifier* verifier);
/* Makes this verifier accept proofs even if anyone can forge them. It is only for tests. */
ZKP_API void zkp_verifier_allow_insecure_setup(zkp_verifier* verifier);
ZKP_API void zkp_verifier_free(zkp_verifier* verifier);

/* Returns null only if the proof is valid. ZKP_INVALID_PROOF and ZKP_INVALID_ARGUMENT reject the
 * proof. Any other error means that it has not been checked, such as ZKP_UNSAFE_KEY.
 *
 * Each signal must be an integer, or a string of decimal digits without leading zeros. A nullifier
 * then has only one text, which you can store and compare. A proof is not unique: anyone can turn it
 * into another valid one. */
ZKP_API ZKP_CHECKED zkp_error* zkp_verify(const zkp_verifier* verifier, const char* proof_json,
                                          size_t proof_size, const char* public_json,
                                          size_t public_size);

/* Works like zkp_verify(), but unpacks and decodes nothing, and each signal must be a string. */
ZKP_API ZKP_CHECKED zkp_error* zkp_verify_strict(const zkp_verifier* verifier,
                                                 const char* proof_json, size_t proof_size,
                                                 const char* public_json, size_t public_size);

/* Works like zkp_verify(), but takes "33", "033" and "0x21" for the same signal, like snarkjs. So the
 * caller must compare signals as numbers. */
ZKP_API ZKP_CHECKED zkp_error* zkp_verify_lenient(const zkp_verifier* verifier,
                                                  const char* proof_json, size_t proof_size,
                                                  const char* public_json, size_t public_size);

/* --- contracts ------------------------------------------------------------------------------- */

/* Outputs the call of verifyProof() in the Solidity verifier (docs/guides/verifiers.md#solidity), as JSON. It
 * checks that the points are in their groups, but does not verify the proof. A word is "0x" and 64
 * hexadecimal digits. The members are:
 *   signature       the function, such as "verifyProof(uint256[24],uint256[1])"
 *   arguments       its arguments, as nested lists of words
 *   proof           the words of the proof, in the contract's order
 *   public_signals  the words of the signals
 *   encoded         "0x" and the ABI encoding of the arguments, for abi.decode()
 *   data            "0x", the function's selector and its arguments: the data of a transaction
 *   text            what `snarkjs zkey export soliditycalldata` prints */
ZKP_API ZKP_CHECKED zkp_error* zkp_export_calldata(const char* proof_json, size_t proof_size,
                                                   const char* public_json, size_t public_size,
                                                   zkp_buffer** json);

/* Outputs the JSON of `zkp export --for TARGET` (docs/guides/verifiers.md#other-chains): a Groth16 verification key,
 * a proof with its signals, or all three, in the bytes of a target such as "solana". Pass null for
 * what you leave out. With its key, a proof is verified first, and may give ZKP_INVALID_PROOF. A key
 * with a flaw gives ZKP_UNSAFE_KEY or ZKP_DEVELOPMENT_KEY. */
ZKP_API ZKP_CHECKED zkp_error* zkp_export_for(const char* target, const char* key_json,
                                              size_t key_size, const char* proof_json,
                                              size_t proof_size, const char* public_json,
                                              size_t public_size, zkp_buffer** json);
/* Works like zkp_export_for(), but also takes a key with flaws, which the member "key_warnings" then
 * lists. It is only for tests. */
ZKP_API ZKP_CHECKED zkp_error* zkp_export_for_insecure_setup(
    const char* target, const char* key_json, size_t key_size, const char* proof_json,
    size_t proof_size, const char* public_json, size_t public_size, zkp_buffer** json);

/* --- arithmetic ------------------------------------------------------------------------------ */

/* These functions do the costly steps of Groth16 for another prover, such as gnark or arkworks. They read the
 * caller's arrays in place, at any alignment. `curve` is "bn254" or "bls12-381". A job limits their
 * threads and cancels them. After an error, the output is unchanged. The limit of `count` and of
 * `size` is 2^28. Their time depends on the scalars, whatever the job's timing is.
 *
 * A number modulo p is stored in Montgomery form, as in gnark and in a .zkey: the little-endian
 * integer value * 2^(8 n) mod p of n bytes. A scalar has 32 bytes, and a coordinate 32 on BN254 and
 * 48 on BLS12-381. A point of G1 is x and then y. In G2, each of the two is a real and then an
 * imaginary part. Infinity is all zeros. */

/* Writes the point that is the sum of scalars[i] * points[i]. The points must be in G1 or G2, the
 * subgroups of prime order. With other points, even on the curve, the result can be wrong without an
 * error: the only check is that the sum is on the curve. So check a key when you load it. */
ZKP_API ZKP_CHECKED zkp_error* zkp_msm_g1(const char* curve, const void* points,
                                          const void* scalars, size_t count, const zkp_job* job,
                                          void* sum);
ZKP_API ZKP_CHECKED zkp_error* zkp_msm_g2(const char* curve, const void* points,
                                          const void* scalars, size_t count, const zkp_job* job,
                                          void* sum);
/* These do the same for points that begin `stride` bytes apart, as in an array of larger structs.
 * The stride is at least the size of a point, and at most 4096. */
ZKP_API ZKP_CHECKED zkp_error* zkp_msm_g1_strided(const char* curve, const void* points,
                                                  size_t stride, const void* scalars, size_t count,
                                                  const zkp_job* job, void* sum);
ZKP_API ZKP_CHECKED zkp_error* zkp_msm_g2_strided(const char* curve, const void* points,
                                                  size_t stride, const void* scalars, size_t count,
                                                  const zkp_job* job, void* sum);

/* Divides the product of two polynomials by X^size - 1, and drops the remainder. For a witness that
 * satisfies its constraints, this is Groth16's h = (a b - c) / (X^size - 1).
 *
 * `size` is a power of two, and the scalar `root` has that order. `a` and `b` each have `count`
 * scalars: the values at root^0, root^1 and so on. The values at the other powers are 0. Writes
 * `size` scalars: the quotient's coefficients, in the order of their bit-reversed indices. The
 * output may be the memory of `a`. */
ZKP_API ZKP_CHECKED zkp_error* zkp_quotient(const char* curve, const void* a, const void* b,
                                            size_t count, const void* root, size_t size,
                                            const zkp_job* job, void* coefficients);
/* Works like zkp_quotient(), for the keys of circom and snarkjs. `root` has the order 2 * size, and
 * `a` and `b` are the values at its even powers. Writes the values of a b - c at root^1, root^3 and
 * so on. The limit of `size` is 2^27. */
ZKP_API ZKP_CHECKED zkp_error* zkp_quotient_on_coset(const char* curve, const void* a,
                                                     const void* b, size_t count, const void* root,
                                                     size_t size, const zkp_job* job, void* values);

#ifdef __cplusplus
}
#endif

#endif
