#pragma once

#include <algorithm>

#include "prover/math/points/point.h"
#include "prover/math/points/point_sign.h"
#include "prover/tools/chains/encoding.h"

// The bytes of one point or number in an Encoding.
namespace zkp::prover::tools::chains::inline ZKP_CURVE {

inline base::Bytes joined(base::Bytes first, const base::Bytes& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

template <class Field>
base::Bytes bytes_of_number(const Field& value, bool is_little_endian, std::uint8_t flags = 0) {
  base::Bytes bytes(Field::kBytes);
  value.to_bytes(std::span<std::uint8_t, Field::kBytes>(bytes));
  bytes.back() |= flags;
  if (!is_little_endian) std::ranges::reverse(bytes);
  return bytes;
}

// The flags go into the unused bits of the most significant byte.
inline base::Bytes bytes_of_coordinate(const math::Fq& value, Encoding encoding,
                                       std::uint8_t flags) {
  return bytes_of_number(value, encoding.is_little_endian, flags);
}
inline base::Bytes bytes_of_coordinate(const math::Fq2& value, Encoding encoding,
                                       std::uint8_t flags) {
  const base::Bytes real = bytes_of_coordinate(value.c0, encoding, 0);
  const base::Bytes imaginary = bytes_of_coordinate(value.c1, encoding, flags);
  const bool begins_with_real =
      encoding.is_little_endian || (encoding.has_real_part_first && !encoding.is_compressed);
  return begins_with_real ? joined(real, imaginary) : joined(imaginary, real);
}

// BLS12-381 has the flags of Zcash, and BN254 those of arkworks. Infinity is stored as (0, 0).
template <class Point>
base::Bytes encode(const Point& point, Encoding encoding) {
  constexpr bool kIsBls = math::curve_constants::kFamily == math::curves::Family::bls12;
  constexpr std::uint8_t kCompressed = kIsBls ? 0x80 : 0, kInfinity = 0x40,
                         kLargerY = kIsBls ? 0x20 : 0x80;
  const bool flags_infinity = encoding.flags_infinity || (kIsBls && encoding.is_compressed);
  std::uint8_t flags = point.is_infinity() && flags_infinity ? kInfinity : 0;
  if (!encoding.is_compressed) {
    return joined(bytes_of_coordinate(point.x, encoding, kIsBls ? flags : 0),
                  bytes_of_coordinate(point.y, encoding, kIsBls ? 0 : flags));
  }
  if (math::is_negative(point.y)) flags |= kLargerY;
  return bytes_of_coordinate(point.x, encoding, flags | kCompressed);
}

}  // namespace zkp::prover::tools::chains::inline ZKP_CURVE
