#pragma once

#include <cstdint>
#include <utility>

#include "network/http/fair_pool.h"

namespace zkp::services::gateway {

// The kinds of work that requests cause. Each has threads of its own.
enum class Lane : std::uint8_t {
  quick,         // a few rows of the database
  heavy,         // large bodies, batches, and queries whose cost grows with the project
  transfer,      // parts of files, which can wait for the storage
  registration,  // checks of circuits, which can take minutes
  statistics,
  cluster,  // questions to the coordinators, which may not answer
};

// A body up to this size is parsed in the quick lane, unless it is compressed.
inline constexpr std::size_t kMaxQuickBodyBytes = 16 << 10;

// Runs the blocking calls of requests, and charges them to their projects
// (docs/decisions/0060-projects-cannot-delay-each-other.md). In the last three lanes, a project has one
// call at a time. Thread-safe.
class Lanes {
 public:
  struct Options {
    std::size_t quick_threads;  // for one project
    std::size_t registrations;
    bool has_object_storage;
  };
  explicit Lanes(const Options& options);

  // `owner` is the name of the project.
  template <class Function>
  auto run(Lane lane, const std::string& owner, Function function) {
    return pool_.run(static_cast<std::size_t>(lane), owner, std::move(function));
  }
  // See network::http::BlockingPool::join().
  void join() { pool_.join(); }

 private:
  network::http::FairPool pool_;
};

}  // namespace zkp::services::gateway
