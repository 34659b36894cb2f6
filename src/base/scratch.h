#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <utility>

#include "base/secret.h"

namespace zkp::base {

// Owns uninitialised memory that is aligned for vector instructions.
class Scratch {
 public:
  enum class Content { Secret, Other };  // Secret content is wiped in the end.

  Scratch(std::size_t size_bytes, Content content)
      : count_((size_bytes + sizeof(Line) - 1) / sizeof(Line)),
        lines_(std::allocator<Line>().allocate(count_)),
        content_(content) {}
  Scratch(Scratch&& other) noexcept
      : count_(other.count_),
        lines_(std::exchange(other.lines_, nullptr)),
        content_(other.content_) {}
  Scratch(const Scratch&) = delete;
  Scratch& operator=(const Scratch&) = delete;
  Scratch& operator=(Scratch&&) = delete;
  ~Scratch() {
    if (lines_ == nullptr) return;
    if (content_ == Content::Secret) wipe(lines_, count_ * sizeof(Line));
    std::allocator<Line>().deallocate(lines_, count_);
  }

  [[nodiscard]] void* data() const { return lines_; }

 private:
  struct alignas(64) Line {
    std::array<std::byte, 64> bytes;
  };

  std::size_t count_;
  Line* lines_;
  Content content_;
};

}  // namespace zkp::base
