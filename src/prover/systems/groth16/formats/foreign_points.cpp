#include "prover/systems/groth16/formats/foreign_points.h"

#include <algorithm>
#include <atomic>
#include <bit>

#include <fmt/format.h>

#include "prover/math/parallel/loops.h"
#include "prover/math/points/decompress.h"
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

void write_coordinate(const Fq& value, std::uint8_t* bytes) {
  base::store_le(bytes, value.to_standard());
}
void write_coordinate(const Fq2& value, std::uint8_t* bytes) {
  write_coordinate(value.c0, bytes);
  write_coordinate(value.c1, bytes + Fq::kBytes);
}

// Reads the stored coordinates and the flag. Returns what is wrong with them, or null.
template <class Params>
const char* read_stored(base::ByteView stored, PointEncoding encoding,
                        math::AffinePoint<Params>& point, Flag& flag) {
  constexpr std::size_t kBytes = sizeof(typename Params::Coordinate);
  std::array<std::uint8_t, 2 * kBytes> bytes{};
  std::ranges::copy(stored, bytes.begin());
  std::uint8_t& flag_byte = bytes[is_little_endian(encoding) ? stored.size() - 1 : 0];
  flag = flag_of(flag_byte & kFlagBits, encoding);
  flag_byte &= static_cast<std::uint8_t>(~kFlagBits);
  if (!is_little_endian(encoding)) {
    std::reverse(bytes.begin(), bytes.begin() + kBytes);
    std::reverse(bytes.begin() + kBytes, bytes.end());
  }
  if (!read_coordinate(bytes.data(), point.x) || !read_coordinate(&bytes[kBytes], point.y))
    return "has a coordinate not below the prime";
  if (flag == Flag::invalid || (flag == Flag::infinity && !point.is_infinity()))
    return "has invalid flags";
  return nullptr;
}

struct WrongPoint {
  std::size_t index;
  const char* fault;
};

// Returns the first wrong point, if there is one. An uncompressed point may still be off its curve.
template <class Point>
std::optional<WrongPoint> decode(base::ByteView bytes, PointEncoding encoding,
                                 std::span<Point> points) {
  const std::size_t size = encoding.bytes_of<Point>();
  std::vector<Flag> flags(points.size());
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (const char* fault =
            read_stored(bytes.subspan(i * size, size), encoding, points[i], flags[i]))
      return WrongPoint{i, fault};
  }
  if (!encoding.is_compressed) return std::nullopt;
  math::find_y(points, math::default_kernels());
  for (std::size_t i = 0; i < points.size(); ++i) {
    Point& point = points[i];
    if (flags[i] == Flag::infinity) {
      point = {};
    } else if (point.is_infinity() || !point.is_on_curve()) {
      return WrongPoint{i, "is not on its curve"};
    } else if (math::is_negative(point.y) != (flags[i] == Flag::larger_y)) {
      point = -point;
    }
  }
  return std::nullopt;
}

}  // namespace

template <class Point>
base::Result<std::vector<Point>> decode_points(const circom::Container& file, base::ByteView bytes,
                                               PointEncoding encoding, circom::PointChecks checks,
                                               std::string_view name, std::size_t first_index) {
  constexpr std::size_t kPointsPerTask = 64;
  const std::size_t size = encoding.bytes_of<Point>();
  std::vector<Point> points(bytes.size() / size);
  const auto decode_from = [&](std::size_t begin) {
    const std::size_t count = std::min(kPointsPerTask, points.size() - begin);
    return decode(bytes.subspan(begin * size), encoding, std::span(points).subspan(begin, count));
  };
  std::atomic<std::size_t> wrong_task = points.size();
  math::parallel::for_chunks(points.size(), kPointsPerTask, [&](std::size_t begin, std::size_t) {
    std::size_t known = wrong_task;
    if (known < begin || !decode_from(begin)) return;
    while (begin < known && !wrong_task.compare_exchange_weak(known, begin)) {
    }
  });
  if (wrong_task < points.size()) {
    const auto [index, fault] =  // A mapped file can change.
        decode_from(wrong_task).value_or(WrongPoint{0, "was changed while it was checked"});
    return file.error(fmt::format("{}[{}] {}", name, first_index + wrong_task + index, fault));
  }
  ZKP_CHECK(circom::check_points<Point>(file, points, checks, name, first_index));
  return points;
}

template <class Point>
base::Result<Point> take_encoded_point(const circom::Container& file, base::ByteView& bytes,
                                       PointEncoding encoding, std::string_view name) {
  Point point;
  const auto wrong = decode(bytes, encoding, std::span(&point, 1));
  bytes = bytes.subspan(encoding.bytes_of<Point>());
  if (wrong) return file.error(fmt::format("{} {}", name, wrong->fault));
  base::ByteView decoded = circom::bytes_of(std::span<const Point>(&point, 1));
  return circom::take_point<Point>(file, decoded, circom::PointChecks::subgroup, name);
}

template <class Point>
void append_compressed(const Point& point, base::Bytes& out) {
  std::array<std::uint8_t, sizeof(point.x)> bytes{};
  write_coordinate(point.x, bytes.data());
  const std::uint8_t larger_y = kHasZcashFlags ? 0x20 : 0x80, plain = kHasZcashFlags ? 0x80 : 0;
  bytes.back() |= plain | (point.is_infinity() ? 0x40 : math::is_negative(point.y) ? larger_y : 0);
  if (!is_little_endian(kCompressed)) std::ranges::reverse(bytes);
  out.insert(out.end(), bytes.begin(), bytes.end());
}

template void append_compressed(const math::G1Affine&, base::Bytes&);
template void append_compressed(const math::G2Affine&, base::Bytes&);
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
