#include "prover/math/parallel/threads.h"

#include <algorithm>
#include <mutex>

#include <tbb/global_control.h>
#include <tbb/task_arena.h>

#include "base/os/large_stack.h"
#include "base/os/resources.h"
#include "prover/math/parallel/pool.h"
#include "prover/math/parallel/runtime.h"

namespace zkp::prover::math::parallel {
namespace {

// The cores that the running computations divide among themselves.
struct Cores {
  std::mutex mutex;
  std::size_t total = 0;  // The total is 0 until limit_total_threads() is called.
  std::size_t users = 0;  // The number of running computations that share the cores.
  std::optional<tbb::global_control> limit;  // The limit includes one calling thread.

  // REQUIRES: callers of allow() and update_limit() hold `mutex`.
  void allow(std::size_t threads) {
    limit.reset();  // oneTBB would apply the lowest of several limits.
    limit.emplace(tbb::global_control::max_allowed_parallelism, threads);
  }
  void update_limit() {
    const std::size_t others = std::max<std::size_t>(users, 1) - 1;
    allow(std::max(total, others + 1) - others);
  }
};

// The object is never destroyed, because other threads may outlive main().
Cores& cores() {
  static Cores& instance = *new Cores;
  return instance;
}

thread_local unsigned uncounted_scopes = 0;

}  // namespace

UncountedScope::UncountedScope() { ++uncounted_scopes; }
UncountedScope::~UncountedScope() { --uncounted_scopes; }

struct Threads::Arena {
  std::size_t max_threads = 0;
  tbb::task_arena of_tbb;  // It stays uninitialized if the pool runs the loops.
};

Threads::Threads(unsigned max) : arena_(std::make_unique<Arena>()) {
  arena_->max_threads = max;
  if (base::fork_depth() > 0) return;  // A thread of the parent may have held a mutex of oneTBB.
  const std::scoped_lock lock(cores().mutex);
  is_counted_ = cores().total != 0 && uncounted_scopes == 0;
  if (is_counted_) cores().allow(cores().total);
  // oneTBB warns if an arena has more threads than its limit, which the application may have set.
  std::size_t count =
      tbb::global_control::active_value(tbb::global_control::max_allowed_parallelism);
  if (!is_counted_) count = std::min<std::size_t>(count, base::usable_resources().cores);
  if (max != 0) count = std::min<std::size_t>(count, max);
  arena_->max_threads = count;
  if (uses_tbb()) arena_->of_tbb.initialize(static_cast<int>(count));
  if (!is_counted_) return;
  ++cores().users;
  cores().update_limit();
}

Threads::~Threads() {
  if (!is_counted_) return;
  const std::scoped_lock lock(cores().mutex);
  --cores().users;
  cores().update_limit();
}

void Threads::run(base::FunctionRef<void()> work) {
  base::call_with_large_stack([&] {
    uses_tbb() ? arena_->of_tbb.execute(work)
               : pool::run_with(arena_->max_threads, std::cref(work));
  });
}

void limit_total_threads(std::size_t cores_of_process) {
  const std::scoped_lock lock(cores().mutex);
  cores().total = cores_of_process;
  cores().update_limit();
}

}  // namespace zkp::prover::math::parallel
