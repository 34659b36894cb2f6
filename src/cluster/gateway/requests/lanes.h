#pragma once

#include <cstdint>
#include <utility>

#include "io/http/fair_pool.h"

namespace zkp::cluster::gateway {

// A lane is a kind of blocking work that requests cause. Each lane has its own threads.
enum class Lane : std::uint8_t {
  quick,     // These calls access a few rows of the database.
  heavy,     // These calls handle large bodies, batches, and queries that grow with the project.
  transfer,  // These calls move parts of files, and can wait for the storage.
  registration,  // These calls check circuits, which can take minutes.
  statistics,    // These calls read the history of a project's tasks.
  cluster,       // These calls query the coordinators, which may not answer.
};

// A body up to this size is parsed in the quick lane, unless it is compressed.
inline constexpr std::size_t kMaxQuickBodyBytes = 16 << 10;

// Runs the blocking calls of requests, with fair queuing among projects (decision 51 in
// docs/decisions). In the lanes registration, statistics and cluster, a project has one call at a
// time. Thread-safe.
class LanePool {
 public:
  struct Options {
    std::size_t quick_threads;  // One project may use this many threads of the quick lane.
    std::size_t registrations;  // The number of threads of the registration lane.
    bool has_object_storage;
  };
  explicit LanePool(const Options& options);

  // Runs `function` on a thread of the lane, and returns an awaitable. `owner` names the project.
  template <class Function>
  auto run(Lane lane, const std::string& owner, Function function) {
    return pool_.run(static_cast<std::size_t>(lane), owner, std::move(function));
  }
  // Waits for the queued calls. Call it after the server has stopped, and before it is destroyed.
  void join() { pool_.join(); }

 private:
  io::http::FairPool pool_;
};

}  // namespace zkp::cluster::gateway
