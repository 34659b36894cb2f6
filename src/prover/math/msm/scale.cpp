#include "prover/math/msm/scale.h"

#include <algorithm>
#include <numeric>

#include "prover/math/msm/bucket_adder.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/parallel/per_thread.h"
#include "prover/math/points/multiplier.h"
#include "prover/math/points/secret_multiplier.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

template <class Method>
base::Status scale_chunks(std::span<typename Method::Affine> points,
                          const std::function<Fr(std::size_t)>& factor_of,
                          const ScaleOptions& options) {
  parallel::PerThread<Method> multipliers(std::cref(options.kernels));
  const auto scale_chunk = [&](std::size_t begin, std::size_t end) {
    if (options.stop.stop_requested()) return;
    base::SecretVector<Fr> factors(end - begin);
    for (std::size_t i = begin; i < end; ++i) factors.reveal_mutable()[i - begin] = factor_of(i);
    multipliers.local().multiply(points.subspan(begin, end - begin), factors.reveal());
    if (options.progress) options.progress(end - begin);
  };
  parallel::for_chunks(points.size(), Method::kCapacity, scale_chunk);
  if (options.stop.stop_requested()) {
    return base::Error{base::ErrorCode::cancelled, "multiplication of points: cancelled"};
  }
  return {};
}

// Computes sums[multiples[i].sum] += products[i], treating each sum as a bucket of an MSM.
void add_products(std::span<G1Affine> sums, std::span<const Multiple> multiples,
                  std::span<const G1Affine> products, BucketAdder<G1Params>& adder) {
  const auto sum_of = [&](Entry entry) { return multiples[entry].sum; };
  std::vector<Entry> entries(multiples.size());
  std::iota(entries.begin(), entries.end(), 0);
  std::ranges::sort(entries, {}, sum_of);
  std::vector<std::uint32_t> start;
  std::vector<G1Affine> buckets;
  for (std::uint32_t i = 0; i < entries.size(); ++i) {
    if (i > 0 && sum_of(entries[i]) == sum_of(entries[i - 1])) continue;
    start.push_back(i);
    buckets.push_back(sums[sum_of(entries[i])]);
  }
  start.push_back(static_cast<std::uint32_t>(entries.size()));
  adder.add_entries(start, entries, products, buckets, false);
  for (std::size_t i = 0; i < buckets.size(); ++i) sums[sum_of(entries[start[i]])] = buckets[i];
}

}  // namespace

base::Status scale(std::span<G1Affine> points, const Fr& factor, const Kernels& kernels,
                   std::stop_token stop) {
  return scale_by_secrets(points, [&factor](std::size_t) { return factor; },
                          {kernels, std::move(stop)});
}

base::Status scale_each(std::span<G1Affine> points, const std::function<Fr(std::size_t)>& factor_of,
                        const ScaleOptions& options) {
  return scale_chunks<Multiplier<G1Params>>(points, factor_of, options);
}

base::Status scale_each(std::span<G2Affine> points, const std::function<Fr(std::size_t)>& factor_of,
                        const ScaleOptions& options) {
  return scale_chunks<Multiplier<G2Params>>(points, factor_of, options);
}

base::Status scale_by_secrets(std::span<G1Affine> points,
                              const std::function<Fr(std::size_t)>& factor_of,
                              const ScaleOptions& options) {
  return scale_chunks<SecretMultiplier<G1Params>>(points, factor_of, options);
}

base::Status scale_by_secrets(std::span<G2Affine> points,
                              const std::function<Fr(std::size_t)>& factor_of,
                              const ScaleOptions& options) {
  return scale_chunks<SecretMultiplier<G2Params>>(points, factor_of, options);
}

base::Status add_multiples(std::span<G1Affine> sums, std::span<const Multiple> multiples,
                           std::span<const G1Affine> points, const ScaleOptions& options) {
  constexpr std::size_t kAtOnce = 32768;
  BucketAdder<G1Params> adder(options.kernels);
  while (!multiples.empty()) {
    const auto chunk = multiples.first(std::min(multiples.size(), kAtOnce));
    multiples = multiples.subspan(chunk.size());
    std::vector<G1Affine> products(chunk.size());
    for (std::size_t i = 0; i < chunk.size(); ++i) products[i] = points[chunk[i].point];
    ZKP_CHECK(scale_each(products, [chunk](std::size_t i) { return chunk[i].factor; }, options));
    add_products(sums, chunk, products, adder);
  }
  return {};
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
