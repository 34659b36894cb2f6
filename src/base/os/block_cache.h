#pragma once

#include <array>
#include <atomic>
#include <bit>
#include <cstddef>
#include <utility>

namespace zkp::base {

// Keeps freed blocks of memory for the next proof. The allocators of musl and Windows give their
// pages back at once, and with musl the page faults would make a proof up to 1.5 times as slow.
//
// No call waits: while one thread is in the cache, the others pass it by. So it is safe in fork().
class BlockCache {
 public:
  static constexpr std::size_t kMinBlockBytes = 1 << 10;
  static constexpr std::size_t kMaxBlockBytes = 8 << 20;
  static constexpr std::size_t kMaxKeptBytes = 32 << 20;

  // `release` frees the blocks for which there is no room. The cache is never emptied.
  explicit constexpr BlockCache(void (*release)(void*)) : release_(release) {}

  static constexpr bool accepts(std::size_t size) {
    return size >= kMinBlockBytes && size <= kMaxBlockBytes;
  }

  // Returns the size that a new block must have so that keep() may get it. This function and the
  // next two require accepts(size).
  static constexpr std::size_t padded(std::size_t size) { return size_of(class_of(size)); }

  // Returns a block of padded(size) bytes, or null.
  void* take(std::size_t size) {
    if (is_busy_.exchange(true, std::memory_order_acquire)) return nullptr;
    void* const block = pop(class_of(size));
    is_busy_.store(false, std::memory_order_release);
    return block;
  }

  // Older blocks make room, so that sizes which are no longer used do not stay for ever.
  void keep(void* block, std::size_t size) {
    if (is_busy_.exchange(true, std::memory_order_acquire)) return release_(block);
    const std::size_t index = class_of(size);
    while (kept_bytes_ + size_of(index) > kMaxKeptBytes) {
      victim_ = (victim_ + 1) % kClasses;
      if (void* const old = pop(victim_)) release_(old);
    }
    *static_cast<void**>(block) = std::exchange(lists_[index], block);
    kept_bytes_ += size_of(index);
    is_busy_.store(false, std::memory_order_release);
  }

 private:
  // The sizes are 8 to 15 times a power of two, so padding adds at most an eighth.
  static constexpr std::size_t kSteps = 8;
  static constexpr std::size_t kUnit = kMinBlockBytes / kSteps;
  static constexpr std::size_t kClasses =
      kSteps * std::countr_zero(kMaxBlockBytes / kMinBlockBytes) + 1;

  static constexpr std::size_t size_of(std::size_t index) {
    return (kSteps + index % kSteps) * (kUnit << (index / kSteps));
  }
  static constexpr std::size_t class_of(std::size_t size) {
    const auto doublings = static_cast<std::size_t>(std::bit_width(size / kMinBlockBytes)) - 1;
    const std::size_t unit = kUnit << doublings;
    return kSteps * doublings + (size + unit - 1) / unit - kSteps;
  }

  void* pop(std::size_t index) {
    if (lists_[index] == nullptr) return nullptr;
    kept_bytes_ -= size_of(index);
    return std::exchange(lists_[index], *static_cast<void**>(lists_[index]));
  }

  void (*release_)(void*);
  std::atomic<bool> is_busy_ = false;
  std::array<void*, kClasses> lists_{};  // Each block begins with the address of the next.
  std::size_t kept_bytes_ = 0;
  std::size_t victim_ = 0;
};

}  // namespace zkp::base
