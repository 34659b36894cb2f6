// Idle time is when no call of the addon is under way in the whole process, except those that wait
// for it. There is no lock, because a thread of the lowest priority could hold one for long.
// Any thread.
#pragma once

#include <stop_token>

namespace zkp::bindings::node {

// There is no idle time while one of these exists.
class BusyScope {
 public:
  BusyScope();
  BusyScope(const BusyScope&) = delete;
  BusyScope& operator=(const BusyScope&) = delete;
  ~BusyScope();
};

// Also returns after a stop request.
void await_idle_time(const std::stop_token& stop);

// Of the calling thread, for good.
void take_lowest_priority();

}  // namespace zkp::bindings::node
