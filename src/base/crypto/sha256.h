#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>

#include "base/bytes.h"
#include "base/result.h"

namespace zkp::base {

using Sha256Digest = std::array<std::uint8_t, 32>;

Sha256Digest sha256(ByteView bytes);

// The hash of the hash of ... the bytes. REQUIRES: times > 0.
Sha256Digest repeated_sha256(ByteView bytes, std::uint32_t times);

// "sha256:" and 64 hexadecimal digits. This is the name of an artifact in the whole system.
std::string digest_name(const Sha256Digest& digest);
Result<Sha256Digest> parse_digest_name(std::string_view name);  // invalid_argument

// Computes SHA-256 of bytes that arrive in pieces.
class Sha256Stream {
 public:
  Sha256Stream();
  ~Sha256Stream();
  Sha256Stream(Sha256Stream&&) noexcept;
  Sha256Stream& operator=(Sha256Stream&&) noexcept;

  void update(ByteView bytes);
  // Returns the digest. The stream cannot be used afterwards.
  Sha256Digest finish();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace zkp::base
