// Tells ThreadSanitizer how gRPC orders its threads. Debian's gRPC and Abseil are not instrumented, so their locks and queues
// are invisible, and whatever they hand from thread to thread looks like a race. Suppressing all those reports would also hide real
// races in our callbacks. So programs of the preset tsan wrap the functions below, and report the order that each guarantees.
#include <dlfcn.h>

#include <absl/synchronization/mutex.h>
#include <grpc/grpc.h>
#include <grpc/support/sync.h>
#include <grpcpp/grpcpp.h>
#include <sanitizer/tsan_interface.h>

namespace {

// Returns the library's function that has the same name as the caller.
template <class Function>
[[gnu::noinline]] Function* wrapped() {
  Dl_info caller{};
  dladdr(__builtin_return_address(0), &caller);
  return reinterpret_cast<Function*>(dlsym(RTLD_NEXT, caller.dli_sname));
}

char server_start;  // only its address matters

}  // namespace

void absl::Mutex::Lock() {
  static auto* const lock = wrapped<void(Mutex*)>();
  lock(this);
  __tsan_acquire(this);
}

void absl::Mutex::Unlock() {
  static auto* const unlock = wrapped<void(Mutex*)>();
  __tsan_release(this);
  unlock(this);
}

int gpr_cv_wait(gpr_cv* condition, gpr_mu* mutex, gpr_timespec deadline) {
  static auto* const wait = wrapped<decltype(gpr_cv_wait)>();
  __tsan_release(mutex);
  const int has_timed_out = wait(condition, mutex, deadline);
  __tsan_acquire(mutex);
  return has_timed_out;
}

// A server starts before its first call.
void grpc_server_start(grpc_server* server) {
  static auto* const start = wrapped<decltype(grpc_server_start)>();
  __tsan_release(&server_start);
  start(server);
}

// An operation starts before its tag comes out of a queue.
grpc_call_error grpc_call_start_batch(grpc_call* call, const grpc_op* operations, size_t count,
                                      void* tag, void* reserved) {
  static auto* const start = wrapped<decltype(grpc_call_start_batch)>();
  __tsan_release(tag);
  return start(call, operations, count, tag, reserved);
}

grpc_event grpc_completion_queue_next(grpc_completion_queue* queue, gpr_timespec deadline,
                                      void* reserved) {
  static auto* const next = wrapped<decltype(grpc_completion_queue_next)>();
  const grpc_event event = next(queue, deadline, reserved);
  if (event.type == GRPC_OP_COMPLETE) {
    __tsan_acquire(event.tag);
    __tsan_acquire(&server_start);
  }
  return event;
}

// OnDone() follows all other callbacks of its call, also if the library's code has counted the last one.
void grpc::internal::ServerCallbackCall::ScheduleOnDone(bool inline_ondone) {
  static auto* const schedule = wrapped<void(ServerCallbackCall*, bool)>();
  __tsan_acquire(&callbacks_outstanding_);
  schedule(this, inline_ondone);
}

// gRPC also counts references in code that no wrapper can reach. These patterns hide accesses to its own objects: in its
// headers, in its sets of operations and in its destructors. None of our callbacks runs below such a frame.
extern "C" const char* __tsan_default_suppressions() {
  return "race_top:include/grpcpp/\n"
         "race:grpc::internal::CallOpSet<\n"
         "race:^grpc::*::~\n";
}
