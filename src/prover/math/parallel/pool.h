#pragma once

#include <cstddef>
#include <functional>
#include <vector>

// This thread pool runs the parallel loops where oneTBB cannot (see runtime.h). With one core,
// it starts no threads. All threads outside the pool have the number 0, so no two of them may use
// the same ThreadValues.
namespace zkp::prover::math::parallel::pool {

// Calls task(i) for each i < count, starting with 0. Tasks may run nested loops, and a thread that
// waits for its loop helps only with those. If a task throws, the remaining tasks may be skipped,
// and the exception is rethrown here.
void run_loop(std::size_t count, const std::function<void(std::size_t)>& task);

// Runs `work` and limits its loops to this many threads. 0 means one thread per core.
void run_with(std::size_t max_threads, const std::function<void()>& work);

// Returns how many threads can work on a loop of the calling thread.
std::size_t thread_count();

// Returns the number of the calling thread, which is less than size().
std::size_t this_thread();
std::size_t size();  // Returns the number of usable cores, which limits the threads.

template <class T>
class ThreadValues {
 public:
  T& local() { return values_[this_thread()]; }

 private:
  std::vector<T> values_ = std::vector<T>(size());
};

}  // namespace zkp::prover::math::parallel::pool
