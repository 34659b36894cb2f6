#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>

#include "base/bytes.h"
#include "base/hex.h"
#include "base/result.h"

// Computes SHA-256 digests, and converts them to and from text.
namespace zkp::base {

using Sha256Digest = std::array<std::uint8_t, 32>;

Sha256Digest sha256(ByteView bytes);

// Applies SHA-256 `times` times, each time to the previous digest. REQUIRES: times > 0.
Sha256Digest repeated_sha256(ByteView bytes, std::uint32_t times);

// Returns "sha256:" and 64 hexadecimal digits. Stored files are known by this name everywhere.
inline std::string digest_name(const Sha256Digest& digest) { return "sha256:" + to_hex(digest); }
Result<Sha256Digest> parse_digest_name(std::string_view name);

// Computes SHA-256 of bytes that arrive in pieces.
class Sha256Stream {
 public:
  Sha256Stream();
  ~Sha256Stream();
  Sha256Stream(Sha256Stream&&) noexcept;
  Sha256Stream& operator=(Sha256Stream&&) noexcept;

  void update(ByteView bytes);
  // The stream cannot be used afterwards.
  Sha256Digest finish();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace zkp::base
