#pragma once

#include <cstddef>
#include <zkp.h>

// The imports and exports of the WebAssembly module in addition to zkp.h, for
// clients/js/src/provers/wasm. An instance has one thread, so a proof uses several instances in web
// workers: a dispatcher holds the key, and executors compute MSMs. The dispatcher remembers which
// of the key's points it has sent to each executor, so no instance may be replaced on its own.

extern "C" {

// JavaScript (the host) implements the zkp_host_ functions. This one copies the request, and has
// the given executor call zkp_wasm_execute() with it.
[[clang::import_module("host"), clang::import_name("send")]]
void zkp_host_send(unsigned executor, const void* request, std::size_t size);
[[clang::import_module("host"), clang::import_name("progress")]]
void zkp_host_progress(double fraction);
[[clang::import_module("host"), clang::import_name("log")]]
void zkp_host_log(const char* line, std::size_t size);

// Returns null if there is no memory.
void* zkp_wasm_allocate(std::size_t size);
// Resizes a block, for reading a key of unknown length. The last block of the heap grows in place.
// Returns null and keeps the block if there is no memory.
void* zkp_wasm_resize(void* bytes, std::size_t size, std::size_t new_size);
// Wipes and frees a block.
void zkp_wasm_free(void* bytes, std::size_t size);

// Returns a job that calls the host's progress() and log(), or null if there is no memory.
zkp_job* zkp_wasm_new_job();
// Returns the name of the backend whose kernels are in use.
const char* zkp_wasm_kernels();
// Unrolls a witness program, which makes it faster. Native builds do that in the background.
void zkp_wasm_translate(const zkp_program* program);

// These load a key like zkp_key_borrow(), but unpack a compact key while it arrives. Call the second
// with the beginning of the file whenever that has grown, and the third with the whole file. The
// last function frees `arrival`.
struct zkp_wasm_arrival;
zkp_wasm_arrival* zkp_wasm_begin_key();
zkp_error* zkp_wasm_continue_key(zkp_wasm_arrival* arrival, const void* zkey, std::size_t size);
zkp_error* zkp_wasm_finish_key(zkp_wasm_arrival* arrival, const void* zkey, std::size_t size,
                               zkp_key** key);
void zkp_wasm_free_arrival(zkp_wasm_arrival* arrival);

// Fails like engine::refuse_stale_key().
zkp_error* zkp_wasm_refuse_stale_key(const zkp_key* key, const void* r1cs, std::size_t size,
                                     const char* name, std::size_t name_size);

// On the dispatcher, these two functions do the work of zkp_prove(): begin a proof, and then pass
// in each answer of an executor. With zero executors, the first call completes the proof. The
// outputs stay null until the proof is complete, and the key must live until then. A new proof or
// an error ends the previous proof, and the caller must drop any further answers for it.
// If `program` has calculated a uniform witness, its ranges make the proof faster. It may be null.
zkp_error* zkp_wasm_begin_proof(const zkp_key* key, const zkp_program* program, const void* wtns,
                                std::size_t size, unsigned executors, bool is_uniform,
                                zkp_buffer** proof_json, zkp_buffer** public_json);
zkp_error* zkp_wasm_take_answer(unsigned executor, const void* answer, std::size_t size,
                                zkp_buffer** proof_json, zkp_buffer** public_json);

// Computes a request's MSM on an executor. Frees the request, which zkp_wasm_allocate() returned.
zkp_error* zkp_wasm_execute(void* request, std::size_t size, zkp_buffer** answer);
}
