#pragma once

#include <array>
#include <span>

#include "prover/tools/trusted_setup/transcript.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// An unfinished BLAKE2b-512 hash, as snarkjs stores it in .ptau files (partialHash):
//   current block (128 bytes), state (64 bytes),
//   number of bytes before this block u64, number of bytes in this block u64
inline constexpr std::size_t kHashBlockBytes = 128;
inline constexpr std::size_t kSavedHashBytes = kHashBlockBytes + 64 + 8 + 8;
using SavedHash = std::array<std::uint8_t, kSavedHashBytes>;

// Returns whether the two byte counts in `saved` are possible.
bool is_saved_hash(std::span<const std::uint8_t, kSavedHashBytes> saved);

// Returns the unfinished hash of no bytes.
SavedHash begin_hash();

// Adds `more` to an unfinished hash (RFC 7693). OpenSSL can neither save nor resume a state. The
// unused part of the result's block is zeros. REQUIRES: is_saved_hash(saved).
SavedHash continue_hash(std::span<const std::uint8_t, kSavedHashBytes> saved, base::ByteView more);

// Does the same, but returns the digest.
TranscriptHash resume_hash(std::span<const std::uint8_t, kSavedHashBytes> saved,
                           base::ByteView more);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
