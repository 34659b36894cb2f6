// Works around a bug in emscripten before 5.0.5 (its pull request 26582). A thread that starts
// another waits for the main thread, which alone can create threads. The main thread then signals a
// condition variable on a stack that the waiter may already have left, and a command sometimes
// hangs. The linker substitutes the function below for emscripten's: see cmake/wasm.cmake.
#include <cstdint>
#include <pthread.h>

#include <emscripten/proxying.h>

namespace {

struct ProxiedCall {
  void (*function)(void*);
  void* argument;
  std::int32_t is_complete = 0;
};

void run_call(void* address) {
  ProxiedCall& call = *static_cast<ProxiedCall*>(address);
  call.function(call.argument);
  std::int32_t* const is_complete = &call.is_complete;
  __atomic_store_n(is_complete, 1, __ATOMIC_RELEASE);
  // The caller may have returned by now. That is harmless, as notifying does not access the memory.
  __builtin_wasm_memory_atomic_notify(is_complete, 1);
}

}  // namespace

// NOLINTNEXTLINE(bugprone-reserved-identifier): the linker prescribes the name.
extern "C" int __wrap_emscripten_proxy_sync(em_proxying_queue* queue, pthread_t target,
                                            void (*function)(void*), void* argument) {
  ProxiedCall call{.function = function, .argument = argument};
  if (emscripten_proxy_async(queue, target, run_call, &call) == 0) return 0;
  while (__atomic_load_n(&call.is_complete, __ATOMIC_ACQUIRE) == 0) {
    __builtin_wasm_memory_atomic_wait32(&call.is_complete, 0, -1);
  }
  return 1;
}
