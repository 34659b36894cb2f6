#include "prover/parallel/threads.h"

#include <algorithm>
#include <mutex>

#include <tbb/global_control.h>

#include "base/os/resources.h"

namespace zkp::prover::parallel {
namespace {

struct Cores {
  std::mutex mutex;
  std::size_t total = base::usable_resources().cores;
  std::size_t users = 0;
  std::optional<tbb::global_control> limit;  // of the threads of tbb, and one calling thread

  // REQUIRES, for both: `mutex` is held.
  void allow(std::size_t threads) {
    limit.reset();  // of several limits, tbb uses the lowest
    limit.emplace(tbb::global_control::max_allowed_parallelism, threads);
  }
  void share() {
    const std::size_t others = std::max<std::size_t>(users, 1) - 1;
    allow(std::max(total, others + 1) - others);
  }
};

// Never destroyed, because other threads may outlive main().
Cores& cores() {
  static Cores& only = *new Cores;
  return only;
}

}  // namespace

Threads::Threads(unsigned most) {
  const std::scoped_lock lock(cores().mutex);
  cores().allow(cores().total);  // tbb prints a warning if an arena has more threads than the limit
  arena_.initialize(static_cast<int>(std::min<std::size_t>(most, cores().total)));
  ++cores().users;
  cores().share();
}

Threads::~Threads() {
  const std::scoped_lock lock(cores().mutex);
  --cores().users;
  cores().share();
}

void set_core_count(std::size_t count) {
  const std::scoped_lock lock(cores().mutex);
  cores().total = count;
  cores().share();
}

}  // namespace zkp::prover::parallel
