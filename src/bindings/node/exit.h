// process.exit() runs neither Node's cleanup hooks nor finalizers. It destroys the statics of the
// library at once, also if other threads still use them. So those threads have to end before.
#pragma once

#include <functional>
#include <list>

namespace zkp::bindings::node {

// Calls `action` if the thread that made this object calls exit() while the object exists, before
// any static is destroyed. Only that thread may destroy the object.
class BeforeExit {
 public:
  explicit BeforeExit(std::function<void()> action);
  BeforeExit(const BeforeExit&) = delete;
  BeforeExit& operator=(const BeforeExit&) = delete;
  ~BeforeExit();

 private:
  std::list<std::function<void()>>::iterator position_;
};

}  // namespace zkp::bindings::node
