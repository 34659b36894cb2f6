#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <type_traits>
#include <utility>

#include "base/bytes.h"
#include "base/function_ref.h"

namespace zkp::base {

// Overwrites memory with zeros. The compiler cannot remove this.
void wipe(void* memory, std::size_t size_bytes);

// Holds secrets: private inputs, witnesses, keys, blinding factors. The destructor wipes them, and
// so does a move. Secrets cannot be copied, compared or printed. All access is through reveal(),
// which is easy to search for.
template <class T>
  requires std::is_trivially_copyable_v<T>
class SecretVector {
 public:
  SecretVector() = default;
  explicit SecretVector(std::size_t size) : values_(size) {}
  // Takes over the memory. `values` is empty afterwards.
  explicit SecretVector(std::vector<T>&& values) : values_(std::exchange(values, {})) {}
  static SecretVector copy_of(std::span<const T> values) {
    return SecretVector(std::vector<T>(values.begin(), values.end()));
  }

  SecretVector(SecretVector&& other) noexcept : values_(std::exchange(other.values_, {})) {}
  SecretVector& operator=(SecretVector&& other) noexcept {
    if (this != &other) {
      erase();
      values_ = std::exchange(other.values_, {});
    }
    return *this;
  }
  SecretVector(const SecretVector&) = delete;
  SecretVector& operator=(const SecretVector&) = delete;
  ~SecretVector() { erase(); }

  [[nodiscard]] std::size_t size() const { return values_.size(); }
  [[nodiscard]] bool empty() const { return values_.empty(); }
  [[nodiscard]] std::span<const T> reveal() const { return values_; }
  [[nodiscard]] std::span<T> reveal_mutable() { return values_; }

 private:
  void erase() { wipe(values_.data(), values_.size() * sizeof(T)); }

  std::vector<T> values_;
};

using SecretBytes = SecretVector<std::uint8_t>;

// Works like a SecretVector that can grow. When it reallocates, it wipes the old memory.
template <class T>
class GrowingSecret {
 public:
  GrowingSecret() = default;
  GrowingSecret(GrowingSecret&& other) noexcept
      : memory_(std::move(other.memory_)), size_(std::exchange(other.size_, 0)) {}
  GrowingSecret& operator=(GrowingSecret&& other) noexcept {
    memory_ = std::move(other.memory_);
    size_ = std::exchange(other.size_, 0);
    return *this;
  }

  void append(std::span<const T> values) {
    if (values.size() > capacity() - size_) {
      // Doubling a first piece of any size could take almost 8 MiB for 4 MiB of values.
      SecretVector<T> larger(std::max(std::bit_ceil(capacity() + 1), size_ + values.size()));
      std::ranges::copy(reveal(), larger.reveal_mutable().begin());
      memory_ = std::move(larger);
    }
    std::ranges::copy(values, memory_.reveal_mutable().subspan(size_).begin());
    size_ += values.size();
  }
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::size_t capacity() const { return memory_.size(); }
  [[nodiscard]] std::span<const T> reveal() const { return memory_.reveal().first(size_); }
  // Moves all values out, into memory of their exact size.
  [[nodiscard]] SecretVector<T> take() {
    auto values = SecretVector<T>::copy_of(reveal());
    *this = {};
    return values;
  }

 private:
  SecretVector<T> memory_;
  std::size_t size_ = 0;  // The number of elements in use.
};

// Holds a single secret value, such as a field element, under the rules of SecretVector.
template <class T>
  requires std::is_trivially_copyable_v<T>
class Secret {
 public:
  Secret() = default;
  explicit Secret(const T& value) : value_(value) {}
  Secret(Secret&& other) noexcept : value_(other.value_) { wipe(&other.value_, sizeof(T)); }
  Secret& operator=(Secret&& other) noexcept {
    if (this != &other) {
      value_ = other.value_;
      wipe(&other.value_, sizeof(T));
    }
    return *this;
  }
  Secret(const Secret&) = delete;
  Secret& operator=(const Secret&) = delete;
  ~Secret() { wipe(&value_, sizeof(T)); }

  [[nodiscard]] const T& reveal() const { return value_; }
  [[nodiscard]] T& reveal_mutable() { return value_; }

 private:
  T value_{};
};

// Calls `work`, and then wipes the 16 KiB of this thread's stack in which it had its temporary
// values. Unlike a Secret, this also reaches the copies that the compiler has made.
void call_and_wipe_stack(FunctionRef<void()> work);

}  // namespace zkp::base
