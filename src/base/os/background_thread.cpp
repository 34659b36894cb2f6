#include "base/os/background_thread.h"

#include <condition_variable>
#include <mutex>
#include <new>
#include <queue>
#include <system_error>
#include <thread>

#include "base/os/this_thread.h"

namespace zkp::base {

struct BackgroundThread::State {
  void run(const std::stop_token& stop);

  std::mutex mutex;
  std::condition_variable_any changed;
  std::queue<Job> jobs;
  std::jthread thread;  // The thread is declared last, so it is destroyed first.
};

BackgroundThread::BackgroundThread() = default;
BackgroundThread::~BackgroundThread() = default;

void BackgroundThread::add(Job job) {
  State& state = state_.get();
  const std::lock_guard lock(state.mutex);
  if (!state.thread.joinable()) {
    try {
      state.thread = std::jthread([&state](const std::stop_token& stop) { state.run(stop); });
    } catch (const std::system_error&) {
      return;
    }
  }
  state.jobs.push(std::move(job));
  state.changed.notify_one();
}

void BackgroundThread::State::run(const std::stop_token& stop) {
  take_lowest_priority();
  std::unique_lock lock(mutex);
  while (changed.wait(lock, stop, [this] { return !jobs.empty(); }) && !stop.stop_requested()) {
    const Job job = std::move(jobs.front());
    jobs.pop();
    lock.unlock();
    try {
      job(stop);
    } catch (const std::bad_alloc&) {  // NOLINT(bugprone-empty-catch): the job is left undone
    }
    lock.lock();
  }
}

}  // namespace zkp::base
