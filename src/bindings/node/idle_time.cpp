#include "bindings/node/idle_time.h"

#include <atomic>

namespace zkp::bindings::node {
namespace {

std::atomic<int> busy_count = 0;
std::atomic<unsigned> wake_count = 0;

void wake_waiting() {
  ++wake_count;
  wake_count.notify_all();
}

}  // namespace

BusyScope::BusyScope() { ++busy_count; }

BusyScope::~BusyScope() {
  if (--busy_count == 0) wake_waiting();
}

void await_idle_time(const std::stop_token& stop) {
  const std::stop_callback on_stop(stop, wake_waiting);
  for (unsigned seen = wake_count; busy_count > 0 && !stop.stop_requested(); seen = wake_count) {
    wake_count.wait(seen);
  }
}

}  // namespace zkp::bindings::node
