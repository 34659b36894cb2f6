#include "prover/systems/groth16/formats/foreign_points.h"

#include <algorithm>
#include <atomic>
#include <bit>

#include <fmt/format.h>

#include "prover/math/parallel/loops.h"
#include "prover/math/points/point_sign.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using math::Fq;
using math::Fq2;

constexpr bool kHasZcashFlags = math::curve_constants::kFamily == math::curves::Family::bls12;
constexpr std::uint8_t kFlagBits = kHasZcashFlags ? 0xe0 : 0xc0;

bool is_little_endian(PointEncoding encoding) {
  return !kHasZcashFlags && encoding.program == PointEncoding::Program::arkworks;
}

enum class Flag : std::uint8_t { none, larger_y, infinity, invalid };

Flag flag_of(std::uint8_t bits, PointEncoding encoding) {
  constexpr std::uint8_t kFirst = 0x80, kInfinity = 0x40, kThird = 0x20;
  if (is_little_endian(encoding)) {
    if (bits == (kFirst | kInfinity)) return Flag::invalid;
    return bits == kFirst ? Flag::larger_y : bits == kInfinity ? Flag::infinity : Flag::none;
  }
  const std::uint8_t plain = encoding.is_compressed ? kFirst : 0;
  if (bits == plain) return Flag::none;
  if (encoding.is_compressed && bits == (kFirst | (kHasZcashFlags ? kThird : kInfinity)))
    return Flag::larger_y;
  const bool is_infinity =
      kHasZcashFlags ? bits == (plain | kInfinity) : encoding.is_compressed && bits == kInfinity;
  return is_infinity ? Flag::infinity : Flag::invalid;
}

// These read a little-endian coordinate, and return false if a number is not below the prime.
bool read_coordinate(const std::uint8_t* bytes, Fq& value) {
  const auto integer = base::load_le<Fq::Integer>(bytes);
  if (!math::less_than(integer, Fq::kModulus)) return false;
  value = Fq::from_standard(integer);
  return true;
}
bool read_coordinate(const std::uint8_t* bytes, Fq2& value) {
  return read_coordinate(bytes, value.c0) && read_coordinate(bytes + Fq::kBytes, value.c1);
}

// Returns what is wrong with a point, or null. An uncompressed point may still be off its curve.
template <class Params>
const char* decode(base::ByteView stored, PointEncoding encoding,
                   math::AffinePoint<Params>& point) {
  constexpr std::size_t kBytes = sizeof(typename Params::Coordinate);
  std::array<std::uint8_t, 2 * kBytes> bytes{};
  std::ranges::copy(stored, bytes.begin());
  std::uint8_t& flag_byte = bytes[is_little_endian(encoding) ? stored.size() - 1 : 0];
  const Flag flag = flag_of(flag_byte & kFlagBits, encoding);
  flag_byte &= static_cast<std::uint8_t>(~kFlagBits);
  if (!is_little_endian(encoding)) {
    std::reverse(bytes.begin(), bytes.begin() + kBytes);
    std::reverse(bytes.begin() + kBytes, bytes.end());
  }
  if (!read_coordinate(bytes.data(), point.x) || !read_coordinate(&bytes[kBytes], point.y))
    return "has a coordinate not below the prime";
  if (flag == Flag::invalid || (flag == Flag::infinity && !point.is_infinity()))
    return "has invalid flags";
  if (!encoding.is_compressed || flag == Flag::infinity) return nullptr;
  const auto found = math::point_with_x<Params>(point.x, flag == Flag::larger_y);
  if (!found) return "is not on its curve";
  point = *found;
  return nullptr;
}

}  // namespace

template <class Point>
base::Result<std::vector<Point>> decode_points(const circom::Container& file, base::ByteView bytes,
                                               PointEncoding encoding, circom::PointChecks checks,
                                               std::string_view name, std::size_t first_index) {
  constexpr std::size_t kPointsPerTask = 256;
  const std::size_t size = encoding.bytes_of<Point>();
  std::vector<Point> points(bytes.size() / size);
  const auto decode_at = [&](std::size_t i) {
    return decode(bytes.subspan(i * size, size), encoding, points[i]);
  };
  std::atomic<std::size_t> wrong = points.size();
  math::parallel::for_chunks(points.size(), kPointsPerTask, [&](std::size_t i, std::size_t end) {
    while (i < end && i < wrong && decode_at(i) == nullptr) ++i;
    std::size_t known = wrong;
    while (i < end && i < known && !wrong.compare_exchange_weak(known, i)) {
    }
  });
  if (wrong < points.size()) {
    const char* const fault = decode_at(wrong);  // A mapped file can change.
    return file.error(fmt::format("{}[{}] {}", name, first_index + wrong,
                                  fault != nullptr ? fault : "was changed while it was checked"));
  }
  ZKP_CHECK(circom::check_points<Point>(file, points, checks, name, first_index));
  return points;
}

template <class Point>
base::Result<Point> take_encoded_point(const circom::Container& file, base::ByteView& bytes,
                                       PointEncoding encoding, std::string_view name) {
  Point point;
  const char* const fault = decode(bytes.first(encoding.bytes_of<Point>()), encoding, point);
  bytes = bytes.subspan(encoding.bytes_of<Point>());
  if (fault != nullptr) return file.error(fmt::format("{} {}", name, fault));
  base::ByteView decoded = circom::bytes_of(std::span<const Point>(&point, 1));
  return circom::take_point<Point>(file, decoded, circom::PointChecks::subgroup, name);
}

template base::Result<std::vector<math::G1Affine>> decode_points(const circom::Container&,
                                                                 base::ByteView, PointEncoding,
                                                                 circom::PointChecks,
                                                                 std::string_view, std::size_t);
template base::Result<std::vector<math::G2Affine>> decode_points(const circom::Container&,
                                                                 base::ByteView, PointEncoding,
                                                                 circom::PointChecks,
                                                                 std::string_view, std::size_t);
template base::Result<math::G1Affine> take_encoded_point(const circom::Container&, base::ByteView&,
                                                         PointEncoding, std::string_view);
template base::Result<math::G2Affine> take_encoded_point(const circom::Container&, base::ByteView&,
                                                         PointEncoding, std::string_view);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
