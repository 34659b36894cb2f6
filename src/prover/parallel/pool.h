#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <vector>

// The threads of parallel loops in builds without oneTBB (see runtime.h). With one core there are
// none. All threads that are not the pool's have the number 0, so they must not share a PerThread.
namespace zkp::prover::parallel::pool {

// Calls task(i) for each i < count, beginning with 0. Tasks may have loops; a thread that waits for
// its loop helps only with those. After an exception, tasks may be left out, and it is thrown here.
void run_loop(std::size_t count, const std::function<void(std::size_t)>& task);

// Runs `work`, whose loops use at most this many threads. 0: one for each core.
void run_with(std::size_t max_threads, const std::function<void()>& work);

// How many threads can work on a loop of the calling thread.
std::size_t thread_count();

// The number of the calling thread, which is below size().
std::size_t this_thread();
std::size_t size();

// One T for each thread that asks for local(), made from an argument, or by a function.
template <class T>
class PerThread {
 public:
  PerThread() : PerThread([] { return T(); }) {}
  template <class Source>
  explicit PerThread(const Source& source)
      : make_([source] {
          if constexpr (std::is_invocable_r_v<T, Source>) {
            return new T(source());
          } else {
            return new T(source);
          }
        }) {}

  T& local() {
    std::unique_ptr<T>& value = values_[this_thread()];
    if (!value) value.reset(make_());
    return *value;
  }

 private:
  std::function<T*()> make_;
  std::vector<std::unique_ptr<T>> values_ = std::vector<std::unique_ptr<T>>(size());
};

}  // namespace zkp::prover::parallel::pool
