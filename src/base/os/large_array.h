#pragma once

#include <cstdint>
#include <new>
#include <optional>
#include <span>
#include <type_traits>

#include "base/os/pages.h"

namespace zkp::base {

// Holds a zeroed array in its own memory mapping. The system provides each page on first use, so
// the threads that fill the array share the cost of zeroing it, and takes all pages back at once.
// The constructor can throw std::bad_alloc. REQUIRES: all bytes of T() are zero.
template <class T>
  requires std::is_trivially_copyable_v<T>
class LargeArray {
 public:
  explicit LargeArray(std::size_t size) {
    if (size == 0) return;  // mmap() rejects an empty mapping.
    auto pages = Pages::reserve(std::uint64_t{size} * sizeof(T), "an array");
    if (!pages.ok()) throw std::bad_alloc();
    values_ = {reinterpret_cast<T*>(pages->data()), size};
    pages_ = *std::move(pages);
  }
  LargeArray(const LargeArray&) = delete;
  LargeArray& operator=(const LargeArray&) = delete;

  [[nodiscard]] std::span<T> values() const { return values_; }

 private:
  std::optional<Pages> pages_;
  std::span<T> values_;
};

}  // namespace zkp::base
