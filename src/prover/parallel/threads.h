#pragma once

#include <cstddef>
#include <optional>

#include "prover/parallel/runtime.h"

namespace zkp::prover::parallel {

// The threads of one computation.
class Threads {
 public:
  // At most this many, including the calling one. 0: one for each core.
  explicit Threads(unsigned max);
  ~Threads();
  Threads(const Threads&) = delete;
  Threads& operator=(const Threads&) = delete;

  template <class Work>
  void run(const Work& work) {
    arena_.execute(work);
  }

 private:
  runtime::Arena arena_;
  [[maybe_unused]] bool shares_cores_ = false;
};

// Runs `work` on up to this many threads.
template <class Work>
auto run_on(unsigned max_threads, const Work& work) -> decltype(work()) {
  std::optional<decltype(work())> result;
  Threads(max_threads).run([&] { result.emplace(work()); });
  return *std::move(result);
}

// From now on, all computations of the process together have no more threads than this, or than
// there are computations. Otherwise tbb adds its own threads to those that call it.
// This limits every user of tbb in the process, so only a main() may call it.
void share_cores(std::size_t cores_of_process);

// While this exists, share_cores() does not count the computations of the thread that made it. For work
// on one thread that pauses for all others.
class Aside {
 public:
  Aside();
  ~Aside();
  Aside(const Aside&) = delete;
  Aside& operator=(const Aside&) = delete;
};

}  // namespace zkp::prover::parallel
