#include "prover/poly/point_ntt.h"

#include <algorithm>
#include <bit>

#include "prover/curve/affine_adder.h"
#include "prover/curve/multiplier.h"
#include "prover/parallel/loops.h"
#include "prover/poly/roots.h"

namespace zkp::prover::poly {
namespace {

using curve::AffinePoint;

// Moves the point at i to rev(i).
template <class Point>
void bit_reverse_points(std::span<Point> points) {
  for (std::size_t i = 1, reversed = 0; i < points.size(); ++i) {
    std::size_t bit = points.size() / 2;
    for (; (reversed & bit) != 0; bit /= 2) reversed ^= bit;
    reversed |= bit;
    if (i < reversed) std::swap(points[i], points[reversed]);
  }
}

// A layer of a decimation in time: blocks of 2 * half points. Its butterflies are numbered by their
// twiddle factor first, so that those with the factor 1 leave no gaps in the batches.
template <class Params>
struct Layer {
  std::span<AffinePoint<Params>> points;
  std::size_t half;
  Fr root;  // of the order 2 * half

  [[nodiscard]] std::size_t blocks() const { return points.size() / (2 * half); }
  [[nodiscard]] std::size_t exponent(std::size_t butterfly) const { return butterfly / blocks(); }
  [[nodiscard]] AffinePoint<Params>* low(std::size_t butterfly) const {
    return &points[butterfly % blocks() * 2 * half + exponent(butterfly)];
  }
};

// (low, high) <- (low + twiddle * high, low - twiddle * high). For one thread at a time.
template <class Params>
class PointButterflies {
 public:
  explicit PointButterflies(const backend::Kernels& kernels)
      : multiplier_(kernels), adder_(kernels) {}

  void run(const Layer<Params>& layer, std::size_t begin, std::size_t end) {
    std::vector<AffinePoint<Params>> products;
    std::vector<Fr> twiddles;
    Fr twiddle = layer.root.power(layer.exponent(begin));
    for (std::size_t i = begin; i < end; ++i) {
      if (i > begin && layer.exponent(i) != layer.exponent(i - 1)) twiddle *= layer.root;
      products.push_back(layer.low(i)[layer.half]);
      twiddles.push_back(twiddle);
    }
    multiplier_.multiply(products, twiddles);
    for (std::size_t i = begin; i < end; ++i) {
      adder_.add(layer.low(i) + layer.half, *layer.low(i), products[i - begin], curve::kNegateB);
    }
    adder_.flush();
    for (std::size_t i = begin; i < end; ++i) {
      adder_.add(layer.low(i), *layer.low(i), products[i - begin]);
    }
    adder_.flush();
  }

 private:
  curve::Multiplier<Params> multiplier_;
  curve::AffineAdder<Params> adder_;
};

template <class Params>
void run_layers(std::span<AffinePoint<Params>> points, const curve::ScaleOptions& options) {
  parallel::PerThread<PointButterflies<Params>> butterflies(std::cref(options.kernels));
  for (std::size_t half = 1, log = 1; half < points.size(); half *= 2, ++log) {
    const Layer<Params> layer{points, half, root_of_order(log)};
    const auto run = [&](std::size_t begin, std::size_t end) {
      if (options.stop.stop_requested()) return;
      butterflies.local().run(layer, begin, end);
      if (options.progress) options.progress(end - begin);
    };
    parallel::for_chunks(points.size() / 2, curve::Multiplier<Params>::kCapacity, run);
  }
}

}  // namespace

template <class Params>
base::Status forward_points(std::span<AffinePoint<Params>> points,
                            const curve::ScaleOptions& options) {
  ZKP_ASSERT(std::has_single_bit(points.size()));
  bit_reverse_points(points);
  run_layers(points, options);
  if (!options.stop.stop_requested()) return {};
  return base::Error{base::ErrorCode::cancelled, "transform of points: cancelled"};
}

template <class Params>
base::Status inverse_points(std::span<AffinePoint<Params>> points,
                            const curve::ScaleOptions& options) {
  ZKP_CHECK(forward_points(points, options));
  std::ranges::reverse(points.subspan(1));
  const Fr over_size = Fr::from_u64(points.size()).inverse();
  return curve::scale_each(points, [&over_size](std::size_t) { return over_size; }, options);
}

template base::Status forward_points(std::span<curve::G1Affine>, const curve::ScaleOptions&);
template base::Status forward_points(std::span<curve::G2Affine>, const curve::ScaleOptions&);
template base::Status inverse_points(std::span<curve::G1Affine>, const curve::ScaleOptions&);
template base::Status inverse_points(std::span<curve::G2Affine>, const curve::ScaleOptions&);

}  // namespace zkp::prover::poly
