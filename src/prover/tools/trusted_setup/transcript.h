#pragma once

#include <span>
#include <vector>

#include "base/bytes.h"
#include "base/crypto/blake2b.h"
#include "prover/math/points/point.h"
#include "prover/tools/contribution.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// Incremental BLAKE2b-512 hash with snarkjs' encoding:
//   - Points are uncompressed, in standard form and big-endian. The u part of an Fq2 comes first.
//     Infinity is all zeros.
//   - The length of a list comes before its points, as a big-endian u32.
// A copy continues from the current state.
class Transcript {
 public:
  void add(base::ByteView bytes) { hash_.update(bytes); }
  void add_u32(std::uint32_t value);
  template <class Params>
  void add_points(std::span<const math::AffinePoint<Params>> points);
  template <class Params>
  void add_point(const math::AffinePoint<Params>& point) {
    add_points(std::span(&point, 1));
  }
  template <class Params>
  void add_list(const std::vector<math::AffinePoint<Params>>& points) {
    add_u32(static_cast<std::uint32_t>(points.size()));
    add_points(std::span(points));
  }
  // This must be the last call.
  TranscriptHash finish() { return hash_.finish(); }

 private:
  base::Blake2bStream hash_;
};

// Appends a point in the encoding above.
template <class Params>
void append_uncompressed(base::Bytes& out, const math::AffinePoint<Params>& point);

// Reads a coordinate of an uncompressed point. Returns false if a number is not below the prime.
bool read_coordinate(const std::uint8_t* bytes, math::Fq& value);
bool read_coordinate(const std::uint8_t* bytes, math::Fq2& value);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
