#pragma once

#include <chrono>

#include "base/os/this_thread.h"

namespace zkp::cluster::worker {

// Keeps this thread busy until it has used so much CPU time.
inline void spend_cpu_time(std::chrono::milliseconds time) {
  const auto end = base::thread_cpu_time() + time;
  while (base::thread_cpu_time() < end) {
  }
}

}  // namespace zkp::cluster::worker
