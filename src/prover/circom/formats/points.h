#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "base/unaligned_span.h"
#include "prover/circom/formats/generic/container.h"
#include "prover/math/points/point.h"

// Curve points as .zkey and .ptau files store them: affine coordinates in Montgomery form,
// little-endian, and all zeros for infinity. AffinePoint has the same layout in memory, so a reader
// only copies and checks. The templates are implemented for G1Affine and G2Affine.
namespace zkp::prover::circom::inline ZKP_CURVE {

using math::G1Affine;
using math::G2Affine;

// What to check of each point: only that its coordinates are below the prime, also that it is on
// its curve, or also that it is in G1 or G2. Use `none` only if the file's digest was verified.
enum class PointChecks { none, curve, subgroup };

// If G1 has a cofactor, a contributor can add a point of small order to a key, unseen by pairings.
// Whether a proof fails would then tell whether a private value is a multiple of that order.
inline constexpr PointChecks kChecksOfLoadedKeys =
    math::G1Params::kHasCofactor ? PointChecks::subgroup : PointChecks::curve;

template <class Point>
inline constexpr std::size_t kPointBytes = sizeof(Point);
static_assert(kPointBytes<G1Affine> == 2 * math::Fq::kBytes &&
              kPointBytes<G2Affine> == 4 * math::Fq::kBytes);

// Reads the first point of `bytes` and advances `bytes` past it. `name` names the point in errors.
// Coordinates that are not below the prime are an error for every value of `checks`.
// REQUIRES: `bytes` has at least one point.
template <class Point>
base::Result<Point> take_point(const Container& file, base::ByteView& bytes, PointChecks checks,
                               std::string_view name);

// Checks each point of a section, or of a part of it that starts at index `first_index`. Uses the
// threads of the calling oneTBB arena. Errors name the first invalid point. The subgroup is checked
// for all points together, in about the time of an MSM (math/pairing/subgroup.h).
template <class Point>
base::Status check_points(const Container& file, base::UnalignedSpan<Point> points,
                          PointChecks checks, std::string_view name, std::size_t first_index = 0);

// Copies the points, and checks them like check_points().
// REQUIRES: bytes.size() is a multiple of the point size.
template <class Point>
base::Result<std::vector<Point>> read_points(const Container& file, base::ByteView bytes,
                                             PointChecks checks, std::string_view name,
                                             std::size_t first_index = 0);

// Returns the index of the first point that is not in G1 or G2. REQUIRES: all are on their curve.
template <class Point>
std::optional<std::size_t> find_outside_subgroup(std::span<const Point> points);

// Turns the error of a check into data_loss, for a key that has passed the checks of its loading.
base::Status as_damage(base::Status check);

// Returns the bytes that these points have in a file.
template <class Point>
base::ByteView bytes_of(std::span<const Point> points) {
  return {reinterpret_cast<const std::uint8_t*>(points.data()), points.size_bytes()};
}

// JSON files have the real part of a coordinate of G2 first, and Ethereum's call data has it last.

inline constexpr const char* kSwappedParts =
    "is not on its curve, because the two numbers of each coordinate are swapped, as in "
    "Ethereum's call data: exchange them";

// Returns whether the point is off its curve, but would be on it in the other order.
inline bool has_swapped_parts(const math::G2Affine& point) {
  const math::G2Affine other = {{point.x.c1, point.x.c0}, {point.y.c1, point.y.c0}};
  return !point.is_on_curve() && other.is_on_curve();
}
inline bool has_swapped_parts(const math::G1Affine& /*point*/) { return false; }

}  // namespace zkp::prover::circom::inline ZKP_CURVE
