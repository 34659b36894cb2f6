#pragma once

#include <chrono>
#include <ctime>

namespace zkp::base {

// Returns the CPU time that the calling thread has used. Windows counts it in steps of 16 ms.
std::chrono::nanoseconds thread_cpu_time();
#if !defined(_WIN32)
// Returns the CPU time that the thread with this clock has used.
std::chrono::nanoseconds thread_cpu_time(clockid_t clock);
#endif

// Permanently gives the calling thread a priority for background work. A failure is ignored.
void take_lowest_priority();

}  // namespace zkp::base
