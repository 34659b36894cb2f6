#pragma once

#include <cstdint>
#include <new>
#include <span>
#include <type_traits>

#include <sys/mman.h>

#include "base/os/large_pages.h"

namespace zkp::base {

// An array of T() in pages of its own. The system provides a page when a thread first uses it, so
// that threads share this work, and gets all of them back at once. Throws std::bad_alloc.
// REQUIRES: all bytes of T() are zero.
template <class T>
  requires std::is_trivially_copyable_v<T>
class LargeArray {
 public:
  explicit LargeArray(std::size_t size) {
    if (size == 0) return;  // mmap refuses an empty mapping
    void* const memory = ::mmap(nullptr, size * sizeof(T), PROT_READ | PROT_WRITE,
                                MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED) throw std::bad_alloc();
    values_ = {static_cast<T*>(memory), size};
    ask_for_large_pages(memory, values_.size_bytes());
  }
  ~LargeArray() {
    if (!values_.empty()) ::munmap(values_.data(), values_.size_bytes());
  }
  LargeArray(const LargeArray&) = delete;
  LargeArray& operator=(const LargeArray&) = delete;

  [[nodiscard]] std::span<T> values() const { return values_; }

 private:
  std::span<T> values_;
};

}  // namespace zkp::base
