#include "prover/math/parallel/pool.h"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <exception>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

#include "base/os/forks.h"
#include "base/os/resources.h"

namespace zkp::prover::math::parallel::pool {
namespace {

struct Loop;

// The loop that the calling thread is working on, and the thread limit for nested loops.
struct ThreadContext {
  const Loop* loop = nullptr;
  std::size_t threads = size();  // Only threads with a lower number may help.
};
thread_local ThreadContext context;
thread_local std::size_t thread_number = 0;

class ScopedContext {
 public:
  explicit ScopedContext(ThreadContext inner) : outer_(std::exchange(context, inner)) {}
  ~ScopedContext() { context = outer_; }
  ScopedContext(const ScopedContext&) = delete;
  ScopedContext& operator=(const ScopedContext&) = delete;

 private:
  ThreadContext outer_;
};

struct Loop {
  const std::function<void(std::size_t)>& task;
  const std::size_t count;
  const ThreadContext outer = context;
  std::atomic<std::uint64_t> next = 0;
  std::atomic<bool> has_failed = false;
  std::exception_ptr failure = nullptr;
  std::size_t other_threads = 0;  // The threads that are helping. The pool's mutex guards it.

  // Runs tasks until all of them have been started.
  void work() {
    constexpr std::size_t kRunsPerThread = 32;
    const std::size_t run = count / (kRunsPerThread * outer.threads) + 1;
    const ScopedContext scope({this, outer.threads});
    try {
      for (std::uint64_t first = 0; (first = next.fetch_add(run)) < count;) {
        const auto end = static_cast<std::size_t>(std::min<std::uint64_t>(first + run, count));
        for (auto i = static_cast<std::size_t>(first); i < end; ++i) task(i);
      }
    } catch (...) {
      next = count;
      if (!has_failed.exchange(true)) failure = std::current_exception();
    }
  }

  // Returns whether this loop is nested in `other`. Every loop counts as nested in null.
  [[nodiscard]] bool is_inside(const Loop* other) const {
    return outer.loop == other || (outer.loop != nullptr && outer.loop->is_inside(other));
  }
};

class ThreadPool {
 public:
  void run(Loop& loop) {
    std::unique_lock lock(mutex_);
    start_threads(loop.outer.threads);
    loops_.push_back(&loop);
    changed_.notify_all();
    lock.unlock();
    loop.work();
    lock.lock();
    std::erase(loops_, &loop);
    while (loop.other_threads != 0) help_or_wait(&loop, lock);
  }

 private:
  void start_threads(std::size_t count) {
    try {
      for (; threads_ < count; ++threads_) std::thread(&ThreadPool::serve, this, threads_).detach();
    } catch (const std::system_error&) {  // NOLINT(bugprone-empty-catch): fewer threads do the work
    }
  }

  [[noreturn]] void serve(std::size_t number) {
    thread_number = number;
    std::unique_lock lock(mutex_);
    while (true) help_or_wait(nullptr, lock);
  }

  void help_or_wait(const Loop* around, std::unique_lock<std::mutex>& lock) {
    const auto found = std::ranges::find_if(loops_, [around](const Loop* loop) {
      return loop->next < loop->count && thread_number < loop->outer.threads &&
             loop->is_inside(around);
    });
    if (found == loops_.end()) {
      changed_.wait(lock);
      return;
    }
    Loop& loop = **found;
    ++loop.other_threads;
    lock.unlock();
    loop.work();
    lock.lock();
    if (--loop.other_threads == 0) changed_.notify_all();
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<Loop*> loops_;  // The oldest loop comes first.
  std::size_t threads_ = 1;   // The count includes the calling thread.
};

// The union keeps the pool from being destroyed, because its threads outlive main().
constinit union Lasting {
  constexpr Lasting() : pools() {}
  ~Lasting() {}
  base::PerProcess<ThreadPool> pools;
} lasting;

}  // namespace

void run_loop(std::size_t count, const std::function<void(std::size_t)>& task) {
  if (count < 2 || context.threads == 1) {
    for (std::size_t i = 0; i < count; ++i) task(i);
    return;
  }
  Loop loop{task, count};
  lasting.pools.get().run(loop);
  if (loop.failure) std::rethrow_exception(loop.failure);
}

void run_with(std::size_t max_threads, const std::function<void()>& work) {
  const ScopedContext scope(
      {context.loop, max_threads == 0 ? size() : std::min(max_threads, size())});
  work();
}

std::size_t thread_count() { return context.threads; }
std::size_t this_thread() { return thread_number; }
std::size_t size() { return base::usable_resources().cores; }

}  // namespace zkp::prover::math::parallel::pool
