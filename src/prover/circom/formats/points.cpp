#include "prover/circom/formats/points.h"

#include <atomic>
#include <optional>

#include <fmt/format.h>

#include "base/os/system_random.h"
#include "prover/math/pairing/subgroup.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/points/curve_check.h"

namespace zkp::prover::circom::inline ZKP_CURVE {
namespace {

using math::Fq;
using math::Fq2;

constexpr const char* kOutsideSubgroup = "is not in its subgroup";
constexpr std::size_t kPointsPerTask = 512;
// Points in a file are copied for the subgroup check, in pieces of this size.
constexpr std::size_t kSubgroupPieceBytes = 6 << 20;

bool is_reduced(const Fq& value) { return math::less_than(value.limb, Fq::kModulus); }
bool is_reduced(const Fq2& value) { return is_reduced(value.c0) && is_reduced(value.c1); }

// Returns what is wrong with a point, or null.
template <class Point>
const char* find_error(const Point& point, PointChecks checks) {
  if (!is_reduced(point.x) || !is_reduced(point.y)) {
    return "has a coordinate not below the prime";
  }
  if (checks == PointChecks::none) return nullptr;
  if (!point.is_on_curve()) return "is not on its curve";
  if (checks == PointChecks::subgroup && !math::is_in_subgroup(point)) {
    return kOutsideSubgroup;
  }
  return nullptr;
}

// Checks that the coordinates are reduced, and unless `checks` is `none`, the curve's equation.
template <class Point>
base::Status check_each(const Container& file, base::UnalignedSpan<Point> points,
                        PointChecks checks, std::string_view name, std::size_t first_index) {
  checks = std::min(checks, PointChecks::curve);
  std::atomic<std::size_t> first_wrong = points.size();
  const auto check_range = [&](std::size_t begin, std::size_t end) {
    if (checks == PointChecks::curve &&
        math::are_surely_on_curve(points.subspan(begin, end - begin), math::default_kernels()))
      return;
    for (std::size_t i = begin; i != end; ++i) {
      if (find_error(points[i], checks) == nullptr) continue;
      std::size_t known = first_wrong;
      while (i < known && !first_wrong.compare_exchange_weak(known, i)) {
      }
      return;
    }
  };
  math::parallel::for_chunks(points.size(), kPointsPerTask, check_range);
  if (first_wrong < points.size()) {
    const char* error = find_error(points[first_wrong], checks);
    if (error == nullptr) error = "was changed while it was checked";  // A mapped file can change.
    return file.error(fmt::format("{}[{}] {}", name, first_index + first_wrong, error));
  }
  return {};
}

template <class Point>
base::Status check_subgroup(const Container& file, const std::vector<Point>& points,
                            std::string_view name, std::size_t first_index) {
  const std::optional<std::size_t> index = find_outside_subgroup<Point>(points);
  if (!index) return {};
  return file.error(fmt::format("{}[{}] {}", name, first_index + *index, kOutsideSubgroup));
}

template <class Params>
constexpr bool has_cofactor(const math::AffinePoint<Params>& /*point*/) {
  return Params::kHasCofactor;
}

}  // namespace

template <class Point>
base::Result<Point> take_point(const Container& file, base::ByteView& bytes, PointChecks checks,
                               std::string_view name) {
  ZKP_ASSERT(bytes.size() >= sizeof(Point));
  Point point;
  std::memcpy(&point, bytes.data(), sizeof(Point));
  bytes = bytes.subspan(sizeof(Point));
  if (const char* error = find_error(point, checks))
    return file.error(fmt::format("{} {}", name, error));
  return point;
}

template <class Point>
std::optional<std::size_t> find_outside_subgroup(std::span<const Point> points) {
  base::SystemRandom random;
  return math::find_outside_subgroup(points, random, math::default_kernels());
}

template <class Point>
base::Status check_points(const Container& file, base::UnalignedSpan<Point> points,
                          PointChecks checks, std::string_view name, std::size_t first_index) {
  if (checks != PointChecks::subgroup || !has_cofactor(Point{}))
    return check_each(file, points, checks, name, first_index);
  constexpr std::size_t kPiece = kSubgroupPieceBytes / sizeof(Point);
  for (std::size_t first = 0; first < points.size(); first += kPiece) {
    const auto piece = points.subspan(first, std::min(kPiece, points.size() - first));
    ZKP_CHECK(read_points<Point>(file, piece.bytes(), checks, name, first_index + first));
  }
  return {};
}

template <class Point>
base::Result<std::vector<Point>> read_points(const Container& file, base::ByteView bytes,
                                             PointChecks checks, std::string_view name,
                                             std::size_t first_index) {
  std::vector<Point> points = base::UnalignedSpan<Point>::from_bytes(bytes).copy();
  ZKP_CHECK(check_each<Point>(file, points, checks, name, first_index));
  if (checks == PointChecks::subgroup) ZKP_CHECK(check_subgroup(file, points, name, first_index));
  return points;
}

base::Status as_damage(base::Status check) {
  if (check.ok()) return check;
  base::Error error = std::move(check).error();
  error.code = base::ErrorCode::data_loss;
  return error;
}

template std::optional<std::size_t> find_outside_subgroup(std::span<const G1Affine>);
template std::optional<std::size_t> find_outside_subgroup(std::span<const G2Affine>);
template base::Result<G1Affine> take_point(const Container&, base::ByteView&, PointChecks,
                                           std::string_view);
template base::Result<G2Affine> take_point(const Container&, base::ByteView&, PointChecks,
                                           std::string_view);
template base::Status check_points(const Container&, base::UnalignedSpan<G1Affine>, PointChecks,
                                   std::string_view, std::size_t);
template base::Status check_points(const Container&, base::UnalignedSpan<G2Affine>, PointChecks,
                                   std::string_view, std::size_t);
template base::Result<std::vector<G1Affine>> read_points(const Container&, base::ByteView,
                                                         PointChecks, std::string_view,
                                                         std::size_t);
template base::Result<std::vector<G2Affine>> read_points(const Container&, base::ByteView,
                                                         PointChecks, std::string_view,
                                                         std::size_t);

}  // namespace zkp::prover::circom::inline ZKP_CURVE
