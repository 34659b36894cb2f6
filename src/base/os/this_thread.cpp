#include "base/os/this_thread.h"

#include <pthread.h>

#include <sys/resource.h>

namespace zkp::base {

std::chrono::nanoseconds thread_cpu_time(clockid_t clock) {
  timespec time{};
  ::clock_gettime(clock, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

std::chrono::nanoseconds thread_cpu_time() { return thread_cpu_time(CLOCK_THREAD_CPUTIME_ID); }

void take_lowest_priority() {
#if defined(__APPLE__)  // There, setpriority() would affect the whole process.
  ::pthread_set_qos_class_self_np(QOS_CLASS_UTILITY, QOS_MIN_RELATIVE_PRIORITY);
#else
  // SCHED_IDLE is not used. On a busy machine, such a thread would delay the exit of a killed
  // process, and the restarted process would find its addresses still in use.
  constexpr int kLowest = 19;  // The nice value of the lowest priority.
  constexpr id_t kThisThread = 0;
  ::setpriority(PRIO_PROCESS, kThisThread, kLowest);
#endif
}

}  // namespace zkp::base
