#pragma once

#include <zkp.h>

// Functions that the JavaScript client needs in addition to zkp.h, whose rules for errors and
// buffers apply. They are in Node's addon and in WebAssembly but not in libzkp.so, so they may
// change. Most take byte ranges and return one buffer, so the client calls them in the same way.

#ifdef __wasm__
#define ZKP_FOR_JAVASCRIPT(name) __attribute__((export_name(#name)))
#else
#define ZKP_FOR_JAVASCRIPT(name) __attribute__((visibility("hidden")))
#endif

extern "C" {

// Translates the program like zkp_program_make_uniform(), and outputs its warning, or nothing.
ZKP_FOR_JAVASCRIPT(zkp_js_timing_warning)
zkp_error* zkp_js_timing_warning(const zkp_program* program, const zkp_job* job,
                                 zkp_buffer** warning);

// Returns the timing for which the key's cache was made, or "" if it has none. The string is valid
// forever.
ZKP_FOR_JAVASCRIPT(zkp_js_cache_timing)
const char* zkp_js_cache_timing(const zkp_key* key);

// Returns a memory limit that has room for the .r1cs of the key's last preparation, or 0 if its
// limit was enough.
ZKP_FOR_JAVASCRIPT(zkp_js_needed_mib)
unsigned zkp_js_needed_mib(const zkp_key* key);

// Outputs the verification key of a .zkey. The excerpt may omit the sections that are not needed.
ZKP_FOR_JAVASCRIPT(zkp_js_verification_key)
zkp_error* zkp_js_verification_key(const void* excerpt, size_t size, zkp_buffer** key_json);

// Outputs the arguments for the Solidity verifier of the proof system that the proof names.
ZKP_FOR_JAVASCRIPT(zkp_js_calldata)
zkp_error* zkp_js_calldata(const void* proof_json, size_t proof_size, const void* public_json,
                           size_t public_size, zkp_buffer** calldata);

// Calls zkp_export_calldata().
ZKP_FOR_JAVASCRIPT(zkp_js_solidity_call)
zkp_error* zkp_js_solidity_call(const void* proof_json, size_t proof_size, const void* public_json,
                                size_t public_size, zkp_buffer** json);

// Calls zkp_export_for_insecure_setup(), so the caller must decide about the "key_warnings". Either
// the key or the proof may be empty.
ZKP_FOR_JAVASCRIPT(zkp_js_export)
zkp_error* zkp_js_export(const void* target_name, size_t name_size, const void* key_json,
                         size_t key_size, const void* proof_json, size_t proof_size,
                         const void* public_json, size_t public_size, zkp_buffer** json);

// Fails unless a Groth16 proof and its public signals are well-formed. The output is empty.
ZKP_FOR_JAVASCRIPT(zkp_js_check_proof)
zkp_error* zkp_js_check_proof(const void* proof_json, size_t proof_size, const void* public_json,
                              size_t public_size, zkp_buffer** empty);

// Lists the flaws that make a verification key unsafe. Each line has the name of a flaw's kind, a
// space, and its description.
ZKP_FOR_JAVASCRIPT(zkp_js_judge_key)
zkp_error* zkp_js_judge_key(const void* key_json, size_t key_size, zkp_buffer** lines);

// Lists the flaws of a .zkey, given its verification key and its contributions (section 10). Only
// Groth16 keys have contributions. If `contributions` is empty, the function spends more time on
// guessing weak secrets, because the key's powers of tau are not available here.
ZKP_FOR_JAVASCRIPT(zkp_js_judge_zkey)
zkp_error* zkp_js_judge_zkey(const void* key_json, size_t key_size, const void* contributions,
                             size_t contributions_size, zkp_buffer** lines);

// Splits a witness into three secret shares, and returns them concatenated. The output is empty if
// the witness does not satisfy the constraints.
ZKP_FOR_JAVASCRIPT(zkp_js_split)
zkp_error* zkp_js_split(const void* r1cs, size_t r1cs_size, const void* wtns, size_t wtns_size,
                        zkp_buffer** shares);

// Combines into a valid proof the decrypted answers of the three parties that got the shares.
ZKP_FOR_JAVASCRIPT(zkp_js_combine)
zkp_error* zkp_js_combine(const void* key_json, size_t key_size, const void* public_json,
                          size_t public_size, const void* answer_1, size_t size_1,
                          const void* answer_2, size_t size_2, const void* answer_3, size_t size_3,
                          zkp_buffer** proof_json);
}
