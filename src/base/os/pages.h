#pragma once

#include <cstddef>
#include <cstdint>
#include <new>
#include <optional>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>

#include "base/result.h"

namespace zkp::base {

// Owns zeroed pages for values that may be secret. The system provides each page when it is first
// written, and clears it before another process gets it.
class Pages {
 public:
  // Fails with resource_exhausted if there is not enough memory. That error names the `purpose`.
  static Result<Pages> reserve(std::uint64_t size_bytes, std::string_view purpose);

  // This overload makes at least `first_bytes` usable. grow() can extend that up to `max_bytes`.
  struct Growth {
    std::uint64_t first_bytes, max_bytes;
  };
  static Result<Pages> reserve(const Growth& growth, std::string_view purpose);
  // Makes at least this many bytes usable. On Windows and in WebAssembly, this can throw
  // std::bad_alloc. WebAssembly cannot reserve addresses, so there it can also change data().
  // REQUIRES: size_bytes <= max_bytes.
  void grow(std::uint64_t size_bytes);

  Pages(Pages&& other) noexcept
      : start_(std::exchange(other.start_, nullptr)), size_(std::exchange(other.size_, 0)) {}
  Pages& operator=(Pages&& other) noexcept {
    std::swap(start_, other.start_);
    std::swap(size_, other.size_);
    return *this;
  }
  Pages(const Pages&) = delete;
  Pages& operator=(const Pages&) = delete;
  ~Pages();

  [[nodiscard]] std::uint8_t* data() const { return start_; }
  [[nodiscard]] std::size_t size_bytes() const { return size_; }

 private:
  Pages(std::uint8_t* start, std::size_t size) : start_(start), size_(size) {}

  std::uint8_t* start_;
  std::size_t size_;
};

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
