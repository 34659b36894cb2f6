#pragma once

#include <cstddef>
#include <zkp.h>

// What the WebAssembly module has beside zkp.h, for clients/js/src/provers/wasm. An instance has one thread. So
// a proof uses several instances, each in a worker: a leader, which has the key, and its helpers
// (prover/team). They must be started and ended together.

extern "C" {

// Copies the request, and has this helper call zkp_wasm_help() with it.
[[clang::import_module("host"), clang::import_name("send")]]
void zkp_host_send(unsigned helper, const void* request, std::size_t size);
[[clang::import_module("host"), clang::import_name("progress")]]
void zkp_host_progress(double fraction);
[[clang::import_module("host"), clang::import_name("log")]]
void zkp_host_log(const char* line, std::size_t size);

// Null if there is no memory.
void* zkp_wasm_allocate(std::size_t size);
// For a key whose length is unknown: the last block grows in place. Null if there is no memory, and then
// the block stays.
void* zkp_wasm_resize(void* bytes, std::size_t size, std::size_t new_size);
// Overwrites the bytes.
void zkp_wasm_free(void* bytes, std::size_t size);

// A job whose callbacks are the host's progress() and log(). Null if there is no memory.
zkp_job* zkp_wasm_new_job();
// The name of the backend.
const char* zkp_wasm_kernels();
// Does at once what zkp.h leaves to a thread of the lowest priority.
void zkp_wasm_translate(const zkp_program* program);

// The leader's zkp_prove(), with so many helpers, or none. The outputs stay null until the proof is
// complete; until then the key must stay. A new proof or an error ends the previous one, whose
// answers must then be dropped.
zkp_error* zkp_wasm_begin_proof(const zkp_key* key, const void* wtns, std::size_t size,
                                unsigned helpers, zkp_buffer** proof_json,
                                zkp_buffer** public_json);
zkp_error* zkp_wasm_take_answer(unsigned helper, const void* answer, std::size_t size,
                                zkp_buffer** proof_json, zkp_buffer** public_json);

// A helper's work. Frees the request, which is from zkp_wasm_allocate().
zkp_error* zkp_wasm_help(void* request, std::size_t size, zkp_buffer** answer);
}
