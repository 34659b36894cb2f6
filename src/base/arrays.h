#pragma once

#include <cstddef>
#include <span>
#include <type_traits>
#include <vector>

#include "base/shared_bytes.h"

// Serializes arrays so that a reader can use them in place. The format suits only caches, because
// the elements have this machine's memory layout. Each array is stored as its size in bytes (u64)
// and then its elements. Zeros pad both to a multiple of kArrayAlignment.
namespace zkp::base {

inline constexpr std::size_t kArrayAlignment = 64;

class ArrayWriter {
 public:
  template <class T>
    requires std::has_unique_object_representations_v<T>
  void add(std::vector<T> values) {
    const auto kept = std::make_shared<const std::vector<T>>(std::move(values));
    arrays_.push_back(
        {{reinterpret_cast<const std::uint8_t*>(kept->data()), kept->size() * sizeof(T)}, kept});
  }

  [[nodiscard]] std::size_t size_bytes() const;
  // Writes all arrays to `out`, and frees each once it is written.
  // REQUIRES: `out` consists of size_bytes() zeros.
  void move_to(std::span<std::uint8_t> out) &&;
  [[nodiscard]] Bytes to_bytes() &&;

 private:
  std::vector<SharedBytes> arrays_;
};

// Reads what ArrayWriter wrote. After an error, all arrays are empty and is_complete() is false.
class ArrayReader {
 public:
  explicit ArrayReader(ByteView bytes) : rest_(bytes) {}

  // Returns the next array without copying it. An array that is not aligned for T is an error.
  template <class T>
  std::span<const T> view() {
    const ByteView bytes = next(sizeof(T), alignof(T));
    return {reinterpret_cast<const T*>(bytes.data()), bytes.size() / sizeof(T)};
  }
  template <class T>
  std::vector<T> copy() {
    const std::span<const T> values = view<T>();
    return {values.begin(), values.end()};
  }

  // Returns whether all requested arrays were present, and no bytes follow them.
  [[nodiscard]] bool is_complete() const { return !failed_ && rest_.empty(); }

 private:
  ByteView next(std::size_t element_bytes, std::size_t alignment);

  ByteView rest_;
  bool failed_ = false;
};

}  // namespace zkp::base
