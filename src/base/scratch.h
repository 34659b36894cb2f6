#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <utility>

#include "base/secret.h"

namespace zkp::base {

// Owns uninitialised memory that is aligned for vector instructions. It is wiped in the end,
// because its values may depend on secrets.
class Scratch {
 public:
  explicit Scratch(std::size_t size_bytes)
      : count_((size_bytes + sizeof(Line) - 1) / sizeof(Line)),
        lines_(std::allocator<Line>().allocate(count_)) {}
  Scratch(Scratch&& other) noexcept
      : count_(other.count_), lines_(std::exchange(other.lines_, nullptr)) {}
  Scratch(const Scratch&) = delete;
  Scratch& operator=(const Scratch&) = delete;
  Scratch& operator=(Scratch&&) = delete;
  ~Scratch() {
    if (lines_ == nullptr) return;
    wipe(lines_, count_ * sizeof(Line));
    std::allocator<Line>().deallocate(lines_, count_);
  }

  [[nodiscard]] void* data() const { return lines_; }

 private:
  struct alignas(64) Line {
    std::array<std::byte, 64> bytes;
  };

  std::size_t count_;
  Line* lines_;
};

}  // namespace zkp::base
