#include "base/os/background_thread.h"

#include <new>
#include <system_error>

#include <sys/resource.h>

namespace zkp::base {

void BackgroundThread::add(Job job) {
  const std::lock_guard lock(mutex_);
  try {
    if (!thread_.joinable())
      thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
  } catch (const std::system_error&) {
    return;
  }
  jobs_.push(std::move(job));
  changed_.notify_one();
}

void BackgroundThread::run(const std::stop_token& stop) {
  // Not SCHED_IDLE: on a busy machine, the thread would delay the end of a killed process, and so its
  // successor would find the process's addresses in use.
  constexpr int kLowest = 19;
  constexpr id_t kThisThread = 0;
  ::setpriority(PRIO_PROCESS, kThisThread, kLowest);  // if it fails, the priority is normal
  std::unique_lock lock(mutex_);
  while (changed_.wait(lock, stop, [this] { return !jobs_.empty(); }) && !stop.stop_requested()) {
    const Job job = std::move(jobs_.front());
    jobs_.pop();
    lock.unlock();
    try {
      job(stop);
    } catch (const std::bad_alloc&) {  // NOLINT(bugprone-empty-catch): the job is left undone
    }
    lock.lock();
  }
}

}  // namespace zkp::base
