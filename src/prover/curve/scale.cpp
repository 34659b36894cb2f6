#include "prover/curve/scale.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

#include "base/secret.h"
#include "prover/curve/batch_adder.h"
#include "prover/curve/endomorphism.h"
#include "prover/curve/signed_digits.h"
#include "prover/parallel/loops.h"

namespace zkp::prover::curve {
namespace {

// Points of one task. They share an inversion, and their tables fit into the L2 cache.
constexpr std::size_t kPointsPerChunk = 256;

constexpr int kDigitWidth = 5;                              // digits are 0 or odd, and below 2^4
constexpr std::size_t kMultiples = 1 << (kDigitWidth - 2);  // P, 3 P ... 15 P
using Digits = std::array<signed char, 128>;

// The digits of the factor first + second * lambda, least significant first.
struct Recoded {
  Digits first, second;
};

Digits digits_of(const HalfScalar& scalar) {
  Digits digits = non_adjacent_form<128, kDigitWidth>(scalar.magnitude);
  if (scalar.negative) {
    for (signed char& digit : digits) digit = static_cast<signed char>(-digit);
  }
  return digits;
}

// Multiplies a chunk of points by the factor. Every step is one batch of affine additions over all
// points. For one thread at a time.
class ChunkScaler {
 public:
  explicit ChunkScaler(const backend::Kernels& kernels)
      : adder_(make_batch_adder<G1Params>(kernels, kPointsPerChunk)) {}

  // REQUIRES: at most kPointsPerChunk points.
  void scale(std::span<G1Affine> points, const Recoded& factor) {
    count_ = points.size();
    fill_tables(points);
    sums_.fill(G1Affine::infinity());
    bool begun = false;  // skips doublings of infinity
    for (std::size_t i = factor.first.size(); i-- > 0;) {
      if (begun) add(sums_, sums_, sums_, 0);
      for (const auto& [digit, table] : {std::pair{factor.first[i], &multiples_},
                                         std::pair{factor.second[i], &lambda_multiples_}}) {
        if (digit == 0) continue;
        add(sums_, sums_, (*table)[std::size_t(std::abs(digit)) / 2], digit < 0 ? kNegateB : 0);
        begun = true;
      }
    }
    std::ranges::copy_n(sums_.begin(), static_cast<std::ptrdiff_t>(count_), points.begin());
  }

 private:
  using Points = std::array<G1Affine, kPointsPerChunk>;

  // multiples_[k] = (2 k + 1) P, lambda_multiples_[k] = lambda * multiples_[k]
  void fill_tables(std::span<const G1Affine> points) {
    std::ranges::copy(points, multiples_[0].begin());
    add(sums_, multiples_[0], multiples_[0], 0);
    for (std::size_t k = 1; k < kMultiples; ++k) add(multiples_[k], multiples_[k - 1], sums_, 0);
    for (std::size_t k = 0; k < kMultiples; ++k) {
      for (std::size_t i = 0; i < count_; ++i) {
        lambda_multiples_[k][i] = {multiples_[k][i].x * kBeta, multiples_[k][i].y};
      }
    }
  }

  // out[i] = a[i] ± b[i] for each point of the chunk. `negate` is 0 or kNegateB.
  void add(Points& out, const Points& a, const Points& b, std::uint8_t negate) {
    for (std::size_t i = 0; i < count_; ++i) {
      a_[i] = &a[i];
      b_[i] = &b[i];
      out_[i] = &out[i];
    }
    negate_.fill(negate);
    adder_->add({a_.data(), b_.data(), out_.data(), negate_.data(), count_});
  }

  std::unique_ptr<BatchAdder<G1Params>> adder_;
  std::size_t count_ = 0;
  Points sums_;
  std::array<Points, kMultiples> multiples_, lambda_multiples_;
  std::array<const G1Affine*, kPointsPerChunk> a_, b_;
  std::array<G1Affine*, kPointsPerChunk> out_;
  std::array<std::uint8_t, kPointsPerChunk> negate_;
};

}  // namespace

base::Status scale(std::span<G1Affine> points, const Fr& factor, const backend::Kernels& kernels,
                   std::stop_token stop) {
  const base::Secret<HalfScalars> halves(split(factor));
  const base::Secret<Recoded> recoded(
      {digits_of(halves.reveal().first), digits_of(halves.reveal().second)});
  parallel::PerThread<std::unique_ptr<ChunkScaler>> scalers(
      [&kernels] { return std::make_unique<ChunkScaler>(kernels); });
  const std::size_t chunks = (points.size() + kPointsPerChunk - 1) / kPointsPerChunk;
  parallel::for_each(chunks, [&](std::size_t chunk) {
    if (stop.stop_requested()) return;
    const std::size_t first = chunk * kPointsPerChunk;
    const std::size_t count = std::min(kPointsPerChunk, points.size() - first);
    scalers.local()->scale(points.subspan(first, count), recoded.reveal());
  });
  if (stop.stop_requested()) {
    return base::Error{base::ErrorCode::cancelled, "multiplication of points: cancelled"};
  }
  return {};
}

}  // namespace zkp::prover::curve
