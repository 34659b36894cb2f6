#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "base/bytes.h"
#include "base/result.h"

// The byte reader and the errors that all parsers of .wasm sections use.
namespace zkp::prover::circom::witness {

inline base::Error invalid_module(std::string_view what) {
  return fault_in(base::Subject::wasm, base::Reason::malformed, what);
}
inline base::Error module_over_limit(std::string_view what, std::uint64_t came, std::uint64_t max) {
  return fault_in(base::Subject::wasm, base::Reason::none,
                  fmt::format("{} is {}, want at most {}", what, came, max),
                  base::ErrorCode::too_large);
}

// Truncates a text from the file and replaces unprintable bytes, so that errors can quote it.
inline std::string printable(base::ByteView bytes, std::size_t max_bytes) {
  std::string text(base::as_text(bytes).substr(0, max_bytes));
  std::ranges::replace_if(text, [](char c) { return c < ' ' || c > '~'; }, '?');
  return text;
}

// Reads values from front to back. After the first truncated value, all further values are zero or
// empty, and failed() returns true.
class WasmReader {
 public:
  explicit WasmReader(base::ByteView bytes) : rest_(bytes) {}

  [[nodiscard]] bool failed() const { return failed_; }
  [[nodiscard]] bool at_end() const { return rest_.empty(); }
  [[nodiscard]] base::ByteView rest() const { return rest_; }

  std::uint8_t byte() {
    if (rest_.empty()) return fail(), std::uint8_t{0};
    const std::uint8_t first = rest_.front();
    rest_ = rest_.subspan(1);
    return first;
  }
  base::ByteView bytes(std::size_t count) {
    if (count > rest_.size()) return fail(), base::ByteView{};
    const base::ByteView taken = rest_.first(count);
    rest_ = rest_.subspan(count);
    return taken;
  }
  // Reads an unsigned 32-bit LEB128 number of at most five bytes.
  [[gnu::always_inline]] std::uint32_t u32() {
    std::uint64_t value = 0;
    for (unsigned shift = 0; shift < 35; shift += 7) {
      const std::uint8_t next = byte();
      value |= std::uint64_t{next & 0x7FU} << shift;
      if (next < 0x80) {
        if (value > UINT32_MAX) break;
        return static_cast<std::uint32_t>(value);
      }
    }
    fail();
    return 0;
  }
  std::uint64_t u64() {
    std::uint64_t value = 0;
    for (unsigned shift = 0; shift < 64; shift += 7) {
      const std::uint8_t next = byte();
      value |= std::uint64_t{next & 0x7FU} << shift;
      if (next < 0x80) return value;
    }
    fail();
    return 0;
  }
  // These read a signed LEB128 number and return its two's complement.
  [[gnu::always_inline]] std::uint32_t i32() {
    return static_cast<std::uint32_t>(signed_number<5>());
  }
  std::uint64_t i64() { return signed_number<10>(); }
  // Skips a signed or unsigned LEB128 number of at most ten bytes.
  void skip_number() {
    for (int i = 0; i < 10; ++i) {
      if (byte() < 0x80) return;
    }
    fail();
  }
  // Reads a length, and that many bytes.
  base::ByteView block() { return bytes(u32()); }

 private:
  template <unsigned kMaxBytes>
  [[gnu::always_inline]] std::uint64_t signed_number() {
    std::uint64_t value = 0;
    for (unsigned shift = 0; shift < 7 * kMaxBytes; shift += 7) {
      const std::uint8_t next = byte();
      value |= std::uint64_t{next & 0x7FU} << shift;
      if (next >= 0x80) continue;
      if ((next & 0x40) != 0 && shift + 7 < 64) value |= ~std::uint64_t{0} << (shift + 7);
      return value;
    }
    fail();
    return 0;
  }

  void fail() {
    failed_ = true;
    rest_ = {};
  }

  base::ByteView rest_;
  bool failed_ = false;
};

}  // namespace zkp::prover::circom::witness
