#pragma once

#include <utility>

namespace zkp::base {

inline constexpr int kStandardInput = 0, kStandardOutput = 1, kStandardError = 2;

// Secrets such as keys and witnesses get the private mode. The umask applies to both modes.
inline constexpr unsigned kPrivateFileMode = 0600;
inline constexpr unsigned kPublicFileMode = 0644;

// Owns a file descriptor and closes it. A negative number means that there is none.
class Descriptor {
 public:
  explicit Descriptor(int number) : number_(number) {}
  ~Descriptor();
  Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  [[nodiscard]] int get() const { return number_; }

 private:
  int number_;
};

}  // namespace zkp::base
