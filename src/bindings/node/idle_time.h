// Lets background work wait for idle time, in which the process runs no other call of the addon.
// The functions are thread-safe, and avoid locks because a low-priority thread could block others.
#pragma once

#include <stop_token>

namespace zkp::bindings::node {

// Marks the process as busy for the lifetime of the object.
class BusyScope {
 public:
  BusyScope();
  BusyScope(const BusyScope&) = delete;
  BusyScope& operator=(const BusyScope&) = delete;
  ~BusyScope();
};

// Blocks until the process is idle or a stop is requested.
void await_idle_time(const std::stop_token& stop);

}  // namespace zkp::bindings::node
