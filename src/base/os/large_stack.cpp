#include "base/os/large_stack.h"

#include <cstddef>
#include <exception>
#include <new>
#include <pthread.h>

namespace zkp::base {
namespace {

constexpr std::size_t kMinStackBytes = 1 << 20, kNewStackBytes = 8 << 20;

// Returns kMinStackBytes if the system does not tell.
std::size_t size_of_own_stack() {
  std::size_t size = kMinStackBytes;
#if defined(__APPLE__)
  size = ::pthread_get_stacksize_np(::pthread_self());
#elif defined(__linux__)
  pthread_attr_t attributes;
  if (::pthread_getattr_np(::pthread_self(), &attributes) != 0) return size;
  void* lowest = nullptr;
  ::pthread_attr_getstack(&attributes, &lowest, &size);
  ::pthread_attr_destroy(&attributes);
#endif
  return size;
}

struct CallOnThread {
  FunctionRef<void()> work;
  std::exception_ptr failure;

  static void* run(void* self) {
    auto& call = *static_cast<CallOnThread*>(self);
    try {
      call.work();
    } catch (...) {
      call.failure = std::current_exception();
    }
    return nullptr;
  }
};

}  // namespace

void call_with_large_stack(FunctionRef<void()> work) {
  thread_local const bool kIsLarge = size_of_own_stack() >= kMinStackBytes;
  if (kIsLarge) return work();
  CallOnThread call{work, nullptr};
  pthread_attr_t attributes;
  pthread_t thread{};
  ::pthread_attr_init(&attributes);
  ::pthread_attr_setstacksize(&attributes, kNewStackBytes);
  const int error = ::pthread_create(&thread, &attributes, CallOnThread::run, &call);
  ::pthread_attr_destroy(&attributes);
  if (error != 0) throw std::bad_alloc();
  ::pthread_join(thread, nullptr);
  if (call.failure) std::rethrow_exception(call.failure);
}

}  // namespace zkp::base
