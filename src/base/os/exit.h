// Stops threads before the process exits. Node's process.exit() runs neither cleanup hooks nor
// finalizers, and destroys the library's statics even while other threads still use them.
#pragma once

#include <functional>
#include <list>

namespace zkp::base {

// Calls `action` if the thread that made this object calls exit() while the object exists, before
// any static is destroyed. Only that thread may destroy the object. Windows needs no action,
// and calls none.
class BeforeExit {
 public:
  explicit BeforeExit(std::function<void()> action);
  BeforeExit(const BeforeExit&) = delete;
  BeforeExit& operator=(const BeforeExit&) = delete;
  ~BeforeExit();

 private:
  std::list<std::function<void()>>::iterator position_;
};

}  // namespace zkp::base
