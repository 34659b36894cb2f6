#pragma once

#include <chrono>

#include "services/worker/fair_jobs.h"

namespace zkp::services::worker {

// Keeps this thread busy until it has used so much CPU time.
inline void spend_cpu_time(std::chrono::milliseconds time) {
  const auto end = cpu_time_of_thread() + time;
  while (cpu_time_of_thread() < end) {
  }
}

}  // namespace zkp::services::worker
