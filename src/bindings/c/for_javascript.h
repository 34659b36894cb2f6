#pragma once

#include <zkp.h>

// What the JavaScript client needs besides zkp.h, whose rules for errors and buffers hold here too.
// The addon and the WebAssembly module have these functions. libzkp.so has not, so they may change.
// Each takes ranges of bytes and returns one buffer, so that the client calls all in the same way.

#ifdef __wasm__
#define ZKP_FOR_JAVASCRIPT(name) __attribute__((export_name(#name)))
#else
#define ZKP_FOR_JAVASCRIPT(name) __attribute__((visibility("hidden")))
#endif

extern "C" {

// A verification key of Groth16 as snarkjs writes it, with vk_alphabeta_12. Each point must be in
// its group, and not infinity.
ZKP_FOR_JAVASCRIPT(zkp_js_complete_key)
zkp_error* zkp_js_complete_key(const void* key_json, size_t key_size, zkp_buffer** completed_json);

// Fails unless a proof of Groth16 and its public signals are well-formed. It needs no key, and its
// buffer is empty.
ZKP_FOR_JAVASCRIPT(zkp_js_check_proof)
zkp_error* zkp_js_check_proof(const void* proof_json, size_t proof_size, const void* public_json,
                              size_t public_size, zkp_buffer** nothing);

// engine::find_flaws() of a verification key. Each flaw is a line that begins with the name of its kind
// and a space.
ZKP_FOR_JAVASCRIPT(zkp_js_judge_key)
zkp_error* zkp_js_judge_key(const void* key_json, size_t key_size, zkp_buffer** lines);

// The same for a .zkey, given its verification key and its section 10. Only Groth16 has that section.
// For the others, a thorough search makes up for the powers of tau that are not given.
ZKP_FOR_JAVASCRIPT(zkp_js_judge_zkey)
zkp_error* zkp_js_judge_zkey(const void* key_json, size_t key_size, const void* contributions,
                             size_t contributions_size, zkp_buffer** lines);

// private_proving::split(): the three shares, one after the other. No bytes if the witness does not
// satisfy the constraints.
ZKP_FOR_JAVASCRIPT(zkp_js_split)
zkp_error* zkp_js_split(const void* r1cs, size_t r1cs_size, const void* wtns, size_t wtns_size,
                        zkp_buffer** shares);

// private_proving::combine(): a valid proof, from the decrypted answers of the three operators.
ZKP_FOR_JAVASCRIPT(zkp_js_combine)
zkp_error* zkp_js_combine(const void* key_json, size_t key_size, const void* public_json,
                          size_t public_size, const void* answer_1, size_t size_1,
                          const void* answer_2, size_t size_2, const void* answer_3, size_t size_3,
                          zkp_buffer** proof_json);
}
