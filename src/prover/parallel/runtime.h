#pragma once

// This header selects what runs the parallel loops: oneTBB, or the thread pool of pool.h. The pool
// exists because WebAssembly has no oneTBB, and because ThreadSanitizer cannot see how oneTBB hands
// work from one thread to another.
#if defined(ZKP_THREAD_POOL)
#include "prover/parallel/pool.h"

namespace zkp::prover::parallel::runtime {

using pool::PerThread;
using pool::thread_count;

inline void run_loop(std::size_t count, const auto& task) {
  pool::run_loop(count, std::cref(task));
}
inline void run_separate_tasks(std::size_t count, const auto& task) { run_loop(count, task); }
inline void isolate(const auto& work) { work(); }

class Arena {
 public:
  void initialize(int max_threads) { max_threads_ = static_cast<std::size_t>(max_threads); }
  void execute(const auto& work) const { pool::run_with(max_threads_, std::cref(work)); }

 private:
  std::size_t max_threads_ = 0;
};

}  // namespace zkp::prover::parallel::runtime

#else
#include <cstddef>

#include <tbb/enumerable_thread_specific.h>
#include <tbb/parallel_for.h>
#include <tbb/task_arena.h>

namespace zkp::prover::parallel::runtime {

template <class T>
using PerThread = tbb::enumerable_thread_specific<T>;

inline std::size_t thread_count() {
  return static_cast<std::size_t>(tbb::this_task_arena::max_concurrency());
}

inline void run_loop(std::size_t count, const auto& task) {
  tbb::parallel_for(std::size_t{0}, count, task);
}
inline void run_separate_tasks(std::size_t count, const auto& task) {
  tbb::parallel_for(std::size_t{0}, count, task, tbb::simple_partitioner());
}
inline void isolate(const auto& work) { tbb::this_task_arena::isolate(work); }

using Arena = tbb::task_arena;

}  // namespace zkp::prover::parallel::runtime
#endif
