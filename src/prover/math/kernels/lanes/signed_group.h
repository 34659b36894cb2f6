#pragma once

#include "prover/math/kernels/lanes/addition_groups.h"
#include "prover/math/kernels/lanes/signed_slopes.h"

// This header loads the points of kLanes additions into signed limbs, and stores their sums.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {
namespace {

// Holds one addition per lane between the passes over a batch. A coordinate has Degree elements
// of Fq: one in G1, and two in G2.
template <std::size_t Degree>
struct alignas(64) SignedGroup {
  using Point = PointWords<Degree * kWords>;

  Coefficient part[Degree];
  union {
    Balanced<kChain> product_before;  // The product of the divisors of all earlier groups.
    Balanced<kInverted> inverse;      // 1 / divisor()
  };
  Doubles sign;  // ±1, the sign of a
  Mask tangents, skipped;
  Point* out[kLanes];
  Small norm;  // This is run * conjugate(run) in G2.

  ZKP_LANES Small& divisor() { return Degree == 1 ? part[0].run : norm; }

  // Sets all that depends on the points alone, except the norm and the rise of tangents. Sums that
  // need no slope are stored at once, and their lanes go on with `nowhere` as their output.
  ZKP_LANES void load(const Additions<Point>& at, Point* nowhere, const Mask& secret) {
    for (std::size_t i = 0; i < kLanes; ++i) out[i] = at.out[i];
    const Mask doubtful = are_doublings(at) ? load_tangents(at.a) : load_chords(at);
    if ((doubtful & ~secret).any()) [[unlikely]] {
      take_special(at.a, at.b, at.negate, nowhere);
    }
  }
  // Stores coefficient c of the sums, given the digits of y.
  ZKP_LANES void store(std::size_t c, const Limbs& y, const Mask& secret) const {
    store_digits(part[c].x, kX + c * kWords, secret);
    store_digits(y, kY + c * kWords, secret);
  }

  // The next functions are for running sums, which are in x_a and y_a between two batches. Those
  // that load return the lanes in which one word suggests an infinite point.
  ZKP_LANES Mask load_running(const Point* const* points) {
    Words word;
    for (std::size_t c = 0; c < Degree; ++c) {
      gather(points, kX + c * kWords, word);
      part[c].x_a = digits_of(word);
      gather(points, kY + c * kWords, word);
      part[c].y_a = digits_of(word);
    }
    return equal(word[0], zero());
  }
  ZKP_LANES Mask load_addends(const Additions<Point>& at) {
    for (std::size_t i = 0; i < kLanes; ++i) out[i] = at.out[i];
    const Doubles opposite = take_signs(at.negate);
    skipped = bits_of(at.negate, kSkipB);
    Words word;
    for (std::size_t c = 0; c < Degree; ++c) {
      gather(at.b, kX + c * kWords, word);
      part[c].set_x(part[c].x_a, digits_of(word));
      gather(at.b, kY + c * kWords, word);
      part[c].set_y(part[c].y_a, digits_of(word), opposite);
    }
    return equal(word[0], zero());
  }
  // Makes coefficient c of the sums that of the running sums, given the digits of y.
  ZKP_LANES void keep(std::size_t c, const Limbs& y, bool may_skip) {
    Coefficient& own = part[c];
    if (may_skip) {
      own.x_a = limbwise(
          [&](std::size_t i) { return selected(skipped, own.x_a.limb[i], own.x.limb[i]); });
      own.y_a =
          limbwise([&](std::size_t i) { return selected(skipped, own.y_a.limb[i], y.limb[i]); });
    } else {
      own.x_a = limbwise([&](std::size_t i) { return own.x.limb[i]; });
      own.y_a = y;
    }
  }
  ZKP_LANES void store_running() const {
    for (std::size_t c = 0; c < Degree; ++c) {
      store_digits(part[c].x_a, kX + c * kWords, {});
      store_digits(part[c].y_a, kY + c * kWords, {});
    }
  }

 private:
  static constexpr std::size_t kX = 0, kY = Degree * kWords;  // A coordinate starts at this word.
  using Words = Vector[kWords];

  ZKP_LANES void store_digits(const Limbs& digits, std::size_t at, const Mask& secret) const {
    Words word;
    to_canonical_words(digits, word, secret);
    scatter(word, at, out);
  }

  // Sets `sign`. Returns 1 where the signs of a and b differ, and 0 elsewhere.
  ZKP_LANES Doubles take_signs(const std::uint8_t* negate) {
    const Mask minus_a = bits_of(negate, kNegateA), minus_b = bits_of(negate, kNegateB);
    sign = selected(minus_a, all(-1), all(1));
    return selected(minus_a ^ minus_b, all(1), all(0));
  }

  // These functions return the lanes in which one word suggests an infinite point or equal x.
  // Any word can show that a lane is ordinary, so in G2 only those of the last coefficient count.
  ZKP_LANES Mask load_chords(const Additions<Point>& at) {
    const Doubles opposite = take_signs(at.negate);
    tangents = {};
    Mask doubtful;
    for (std::size_t c = 0; c < Degree; ++c) {
      Words a, b;
      gather(at.a, kX + c * kWords, a);
      gather(at.b, kX + c * kWords, b);
      doubtful = equal(a[0], b[0]);
      part[c].set_x(digits_of(a), digits_of(b));
      gather(at.a, kY + c * kWords, a);
      gather(at.b, kY + c * kWords, b);
      doubtful = doubtful | equal(a[0], zero()) | equal(b[0], zero());
      part[c].set_y(digits_of(a), digits_of(b), opposite);
    }
    return doubtful;
  }
  ZKP_LANES Mask load_tangents(const Point* const* points) {
    sign = all(1);
    tangents = ~Mask{};
    Mask doubtful;
    for (std::size_t c = 0; c < Degree; ++c) {
      Words word;
      gather(points, kY + c * kWords, word);
      doubtful = equal(word[0], zero());
      part[c].set_tangent_y(digits_of(word));
      gather(points, kX + c * kWords, word);
      part[c].set_tangent_x(digits_of(word));
    }
    return doubtful;
  }

  [[gnu::noinline]] void take_special(const Point* const* of_a, const Point* const* of_b,
                                      const std::uint8_t* negate, Point* nowhere) {
    constexpr std::uint8_t kTangent = 1, kStored = 2;
    std::uint8_t kind[kLanes] = {};
    for (std::size_t i = 0; i < kLanes; ++i) {
      const bool are_finite = !is_infinity(*of_a[i]) && !is_infinity(*of_b[i]);
      if (are_finite && !are_equal(*of_a[i], *of_b[i], kX)) continue;
      const Point a = (negate[i] & kNegateA) != 0 ? negated(*of_a[i]) : *of_a[i];
      const Point b = (negate[i] & kNegateB) != 0 ? negated(*of_b[i]) : *of_b[i];
      kind[i] = are_finite && are_equal(a, b, kY) ? kTangent : kStored;
      if (kind[i] == kTangent) continue;
      *out[i] = are_finite ? Point{} : is_infinity(a) ? b : a;
      out[i] = nowhere;
    }
    for (Coefficient& each : part)
      each.run = selected(bits_of(kind, kStored), small_constant(1), each.run);
    tangents = bits_of(kind, kTangent);
    if (!tangents.any()) return;
    SignedGroup doubled;
    doubled.load_tangents(of_a);
    for (std::size_t c = 0; c < Degree; ++c) {
      part[c].run = selected(tangents, doubled.part[c].run, part[c].run);
      part[c].tangent_x = doubled.part[c].tangent_x;
    }
  }
  ZKP_LANES static bool are_equal(const Point& a, const Point& b, std::size_t coordinate) {
    return __builtin_memcmp(a.word + coordinate, b.word + coordinate, 8 * Degree * kWords) == 0;
  }
  // Only infinity has y = 0, because no point has order 2.
  ZKP_LANES static bool is_infinity(const Point& point) { return are_equal(point, {}, kY); }
  static Point negated(Point point) {
    for (std::uint64_t* y = point.word + kY; y != point.word + 2 * kY; y += kWords) {
      constexpr std::uint64_t kZero[kWords] = {};
      if (__builtin_memcmp(y, kZero, sizeof kZero) == 0) continue;
      __int128 difference = 0;
      for (std::size_t i = 0; i < kWords; ++i) {
        difference = (difference >> 64) + curve_constants::FqParams::kModulus[i] - y[i];
        y[i] = static_cast<std::uint64_t>(difference);
      }
    }
    return point;
  }
};

}  // namespace
}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
