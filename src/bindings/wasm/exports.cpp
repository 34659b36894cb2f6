// Implements the functions of exports.h for memory, jobs and witness programs.
#include "bindings/wasm/exports.h"

#include <cstdlib>
#include <new>

#include "bindings/c/handles.h"
#include "prover/engine/circom_program.h"

// NOLINTBEGIN(cppcoreguidelines-no-malloc): the host owns these blocks
void* zkp_wasm_allocate(std::size_t size) { return std::malloc(size); }

void* zkp_wasm_resize(void* bytes, std::size_t size, std::size_t new_size) {
  if (new_size > size) {
    // Grow the heap first. Otherwise realloc() would move the last block instead of extending it.
    void* const volatile room = std::malloc(new_size - size + 1);
    std::free(room);
  }
  return std::realloc(bytes, new_size);
}

void zkp_wasm_free(void* bytes, std::size_t size) {
  if (bytes != nullptr) zkp::base::wipe(bytes, size);
  std::free(bytes);
}
// NOLINTEND(cppcoreguidelines-no-malloc)

zkp_job* zkp_wasm_new_job() {
  return new (std::nothrow)
      zkp_job{.progress = [](void*, zkp_stage, double fraction) { zkp_host_progress(fraction); },
              .log = [](void*, const char* line, std::size_t size) { zkp_host_log(line, size); }};
}

const char* zkp_wasm_kernels() {
  const auto kernels = zkp::prover::math::choose_kernels();
  return kernels.ok() ? (*kernels)->name : "";
}

// If unrolling fails, the program is still interpreted.
void zkp_wasm_translate(const zkp_program* program) {
  constexpr std::uint64_t kMemoryBytes = std::uint64_t{256} << 20;
  static_cast<void>(zkp::bindings::without_exceptions([program]() -> zkp::base::Status {
    const auto* circom = zkp::prover::engine::CircomProgram::of(*program->program);
    return circom != nullptr ? circom->unroll(kMemoryBytes, {}) : zkp::base::Status();
  }));
}
