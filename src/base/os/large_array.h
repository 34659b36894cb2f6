#pragma once

#include <cstdint>
#include <new>
#include <optional>
#include <span>
#include <type_traits>

#include "base/os/pages.h"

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
