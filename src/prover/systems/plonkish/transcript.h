#pragma once

#include <array>
#include <span>

#include "base/bytes.h"
#include "prover/curve/point.h"

namespace zkp::prover::plonkish {

// Ethereum's hash function: SHA3-256 (FIPS 202) with the padding of the original Keccak.
std::array<std::uint8_t, 32> keccak256(base::ByteView message);

// Appends words of the EVM: 32 bytes, big-endian. A point has two, and infinity is zeros.
void append_words(base::Bytes& message, const field::Fr& value);
void append_words(base::Bytes& message, const curve::G1Affine& point);
template <class Value>
void append_words(base::Bytes& message, std::span<const Value> values) {
  for (const Value& value : values) append_words(message, value);
}

field::Fr hash_to_field(base::ByteView message);

// A challenge of the Fiat-Shamir transform: the hash of these scalars and points, modulo r.
template <class... Values>
field::Fr challenge(const Values&... values) {
  base::Bytes message;
  (append_words(message, values), ...);
  return hash_to_field(message);
}

}  // namespace zkp::prover::plonkish
