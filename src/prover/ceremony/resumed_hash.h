#pragma once

#include <span>

#include "prover/ceremony/transcript.h"

namespace zkp::prover::ceremony {

// An unfinished BLAKE2b-512 hash, as snarkjs stores it in .ptau files (partialHash):
//   current block (128 bytes), state (64 bytes),
//   number of bytes before this block u64, number of bytes in this block u64
inline constexpr std::size_t kSavedHashBytes = 128 + 64 + 8 + 8;

// Checks the two byte counts.
bool is_saved_hash(std::span<const std::uint8_t, kSavedHashBytes> saved);

// Adds `more` to an unfinished hash and returns the digest (RFC 7693). OpenSSL cannot resume a
// saved state. REQUIRES: is_saved_hash(saved).
TranscriptHash resume_hash(std::span<const std::uint8_t, kSavedHashBytes> saved,
                           base::ByteView more);

}  // namespace zkp::prover::ceremony
