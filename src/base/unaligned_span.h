#pragma once

#include <concepts>
#include <cstring>
#include <span>
#include <type_traits>
#include <vector>

#include "base/assert.h"
#include "base/bytes.h"

namespace zkp::base {

// Works like std::span<const T> for a list that may begin at any address, such as a part of a
// mapped file. Reading an element copies it.
template <class T>
  requires std::is_trivially_copyable_v<T>
class UnalignedSpan {
 public:
  UnalignedSpan() = default;
  // Refers to a vector, an array or another span.
  template <class List>
    requires std::convertible_to<const List&, std::span<const T>>
  UnalignedSpan(const List& list) {  // NOLINT(google-explicit-constructor): as std::span
    const std::span<const T> elements = list;
    bytes_ = {reinterpret_cast<const std::uint8_t*>(elements.data()), elements.size_bytes()};
  }
  // REQUIRES: the size of `bytes` is a multiple of sizeof(T).
  static UnalignedSpan from_bytes(ByteView bytes) {
    ZKP_ASSERT(bytes.size() % sizeof(T) == 0);
    UnalignedSpan span;
    span.bytes_ = bytes;
    return span;
  }

  [[nodiscard]] ByteView bytes() const { return bytes_; }
  [[nodiscard]] std::size_t size() const { return bytes_.size() / sizeof(T); }
  // REQUIRES: i < size().
  [[nodiscard]] T operator[](std::size_t i) const {
    T value;
    std::memcpy(static_cast<void*>(&value), bytes_.data() + i * sizeof(T), sizeof(T));
    return value;
  }
  [[nodiscard]] std::vector<T> copy() const {
    std::vector<T> elements(size());
    if (!bytes_.empty()) {
      std::memcpy(static_cast<void*>(elements.data()), bytes_.data(), bytes_.size());
    }
    return elements;
  }
  // REQUIRES: first + count <= size().
  [[nodiscard]] UnalignedSpan subspan(std::size_t first, std::size_t count) const {
    return from_bytes(bytes_.subspan(first * sizeof(T), count * sizeof(T)));
  }

 private:
  ByteView bytes_;
};

// Works like UnalignedSpan for elements with gaps between them, such as one member of each struct
// in an array.
template <class T>
class StridedSpan {
 public:
  template <class List>
    requires std::convertible_to<const List&, UnalignedSpan<T>>
  StridedSpan(const List& list)  // NOLINT(google-explicit-constructor): as std::span
      : StridedSpan(UnalignedSpan<T>(list).bytes().data(), UnalignedSpan<T>(list).size(),
                    sizeof(T)) {}
  StridedSpan(const std::uint8_t* first, std::size_t count, std::size_t stride_bytes)
      : first_(first), count_(count), stride_bytes_(stride_bytes) {}

  [[nodiscard]] std::size_t size() const { return count_; }
  // REQUIRES: i < size().
  [[nodiscard]] T operator[](std::size_t i) const {
    return UnalignedSpan<T>::from_bytes({first_ + i * stride_bytes_, sizeof(T)})[0];
  }

 private:
  const std::uint8_t* first_;
  std::size_t count_, stride_bytes_;
};

}  // namespace zkp::base
