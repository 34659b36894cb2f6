#pragma once

#include <atomic>
#include <memory>
#include <mutex>

// The child of a fork() inherits the memory of its parent, but only one of its threads. These tools
// let code that has threads of its own begin again in the child.
namespace zkp::base {

// Returns how many calls of fork() lie between this process and the one that loaded this code.
unsigned fork_depth();

// Makes fork() wait while the result lives. A thread that the application does not know of takes
// this before it briefly locks a mutex that a child needs.
[[nodiscard]] std::unique_lock<std::mutex> delay_forks();

// Holds one T for each process, which it makes at the first use. A child neither uses nor destroys
// the T of its parent, whose mutexes may be locked forever. This class is thread-safe.
template <class T>
class PerProcess {
 public:
  PerProcess() = default;
  ~PerProcess() {
    if (Entry* const entry = entry_; is_own(entry)) std::unique_ptr<Entry>{entry}.reset();
  }
  PerProcess(const PerProcess&) = delete;
  PerProcess& operator=(const PerProcess&) = delete;

  T& get() {
    Entry* entry = entry_;
    if (is_own(entry)) return entry->value;
    auto made = std::make_unique<Entry>();
    return entry_.compare_exchange_strong(entry, made.get()) ? made.release()->value : entry->value;
  }

 private:
  struct Entry {
    unsigned depth = fork_depth();
    T value;
  };
  static bool is_own(const Entry* entry) {
    return entry != nullptr && entry->depth == fork_depth();
  }

  std::atomic<Entry*> entry_ = nullptr;
};

}  // namespace zkp::base
