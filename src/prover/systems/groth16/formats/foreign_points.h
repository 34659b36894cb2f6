#pragma once

#include <string_view>
#include <vector>

#include "prover/circom/formats/points.h"

// Points as arkworks and gnark store them. Coordinates are in standard form, and the unused bits
// of the most significant byte are flags. A compressed point has only x, and a flag for the larger y.
//   BLS12-381        big-endian, with the flags of Zcash, in both programs
//   BN254, gnark     big-endian, with two flags in the first byte
//   BN254, arkworks  little-endian, with two flags in the last byte
// In G2, big-endian coordinates begin with their imaginary part.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

struct PointEncoding {
  enum class Program : std::uint8_t { arkworks, gnark };
  Program program;
  bool is_compressed;

  [[nodiscard]] std::size_t g1_bytes() const { return math::Fq::kBytes * (is_compressed ? 1 : 2); }
  template <class Point>
  [[nodiscard]] std::size_t bytes_of() const {
    return g1_bytes() * sizeof(Point) / sizeof(math::G1Affine);
  }
};

inline constexpr PointEncoding kCompressed = {PointEncoding::Program::arkworks, true};
template <class Point>
void append_compressed(const Point& point, base::Bytes& out);

// Decodes a list, or a part of it that starts at `first_index`, on the threads of the calling
// oneTBB arena. Each point is checked as by circom::check_points(), and `file` words the errors.
// REQUIRES: bytes.size() is a multiple of the size of a point.
template <class Point>
base::Result<std::vector<Point>> decode_points(const circom::Container& file, base::ByteView bytes,
                                               PointEncoding encoding, circom::PointChecks checks,
                                               std::string_view name, std::size_t first_index = 0);

// Decodes the first point of `bytes`, checks that it is in its group, and advances `bytes` past it.
// REQUIRES: `bytes` has at least one point.
template <class Point>
base::Result<Point> take_encoded_point(const circom::Container& file, base::ByteView& bytes,
                                       PointEncoding encoding, std::string_view name);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
