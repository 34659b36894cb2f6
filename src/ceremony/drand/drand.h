#pragma once

#include <cstdint>
#include <string>

#include "base/bytes.h"
#include "base/time.h"

// The chain "quicknet" of drand, on which the League of Entropy publishes a random value every
// three seconds. The value of a round is the SHA-256 digest of a BLS signature of its number. The
// signature is unique, so anybody can check the value without asking a server.
namespace zkp::ceremony::drand {

// Returns the first round that is published after this time.
std::uint64_t first_round_after(base::Time time);
// REQUIRES: 1 <= round <= kMaxRound.
base::Time time_of(std::uint64_t round);
inline constexpr std::uint64_t kMaxRound = std::uint64_t{1} << 36;

// Returns where a relay publishes the round as JSON, with the member "signature".
std::string url_of(std::uint64_t round);

// Signatures need a build with BLS12-381.
#if defined(ZKP_HAS_DRAND)
inline constexpr bool kCanCheck = true;
#else
inline constexpr bool kCanCheck = false;
#endif

// Returns whether this is the signature of the round. REQUIRES: kCanCheck.
bool is_signature_of(std::uint64_t round, base::ByteView signature);

}  // namespace zkp::ceremony::drand
