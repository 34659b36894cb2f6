#include "prover/math/msm/uniform/bit_sums.h"

#include <bit>

#include "base/secret.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/points/affine_adder.h"

namespace zkp::prover::math::inline ZKP_CURVE {

constexpr std::size_t kBitsPerTask = 8192, kMaxPartialSums = 256;

// One bit of the terms [begin, end).
struct BitTask {
  std::size_t bit, begin, end;

  // Returns the number of partial sums. Each costs an addition, but makes the batches larger.
  [[nodiscard]] std::size_t width() const {
    return std::min(kMaxPartialSums, std::bit_ceil((end - begin) / 8 + 1));
  }
};

namespace {

template <class Params>
JacobianPoint<Params> generator_times(std::uint64_t factor) {
  const std::tuple generators(g1_generator(), g2_generator());
  return JacobianPoint<Params>::from_affine(std::get<AffinePoint<Params>>(generators))
      .times_words({&factor, 1});
}

// Returns P, 2 P, 3 P and so on. REQUIRES: `count` is a power of two.
template <class Params>
std::vector<AffinePoint<Params>> first_multiples(const JacobianPoint<Params>& point,
                                                 std::size_t count, const Kernels& kernels) {
  std::vector<AffinePoint<Params>> multiples(count, point.to_affine());
  AffineAdder<Params> adder(kernels);
  for (std::size_t known = 1; known < count; known *= 2) {
    for (std::size_t i = 0; i < known; ++i) {
      adder.add(&multiples[known + i], multiples[known - 1], multiples[i]);
    }
    adder.flush();
  }
  return multiples;
}

// Returns the sum of `starts` and of the task's points whose bit is set.
template <class Params>
AffinePoint<Params> sum_of_task(const BitTask& task, std::span<const AffinePoint<Params>> starts,
                                base::UnalignedSpan<AffinePoint<Params>> points,
                                const ShortTerms& terms, const Kernels& kernels) {
  using Affine = AffinePoint<Params>;
  using Words = Limbs<sizeof(Affine) / sizeof(std::uint64_t)>;
  base::SecretVector<Affine> memory(2 * starts.size());
  Affine *const sums = memory.reveal_mutable().data(), *const next = sums + starts.size();
  std::ranges::copy(starts, sums);
  AffineAdder<Params> adder(kernels);
  for (std::size_t first = task.begin; first < task.end; first += starts.size()) {
    const std::size_t count = std::min(starts.size(), task.end - first);
    for (std::size_t i = 0; i < count; ++i) {
      next[i] = points[terms.indices[first + i]];
      adder.add(&next[i], sums[i], next[i]);
    }
    adder.flush();
    for (std::size_t i = 0; i < count; ++i) {
      const bool is_set = (terms.scalars[first + i] >> task.bit & 1) != 0;
      sums[i] = std::bit_cast<Affine>(
          select(is_set, std::bit_cast<Words>(next[i]), std::bit_cast<Words>(sums[i])));
    }
  }
  for (std::size_t half = starts.size() / 2; half > 0; half /= 2) {
    for (std::size_t i = 0; i < half; ++i) adder.add(&sums[i], sums[i], sums[half + i]);
    adder.flush();
  }
  return sums[0];
}

}  // namespace

template <class Params>
base::Status add_bit_by_bit(JacobianPoint<Params>& sum,
                            base::UnalignedSpan<AffinePoint<Params>> points,
                            const ShortTerms& terms, std::uint64_t seed, const Job& job) {
  std::vector<BitTask> tasks;
  for (std::size_t bit = 0; bit < terms.counts.size(); ++bit) {
    for (std::size_t begin = 0; begin < terms.counts[bit]; begin += kBitsPerTask) {
      tasks.push_back({bit, begin, std::min(begin + kBitsPerTask, terms.counts[bit])});
    }
  }
  if (tasks.empty()) return {};
  const JacobianPoint<Params> start = generator_times<Params>(seed);
  const auto starts = first_multiples(start, tasks[0].width(), job.kernels);
  base::SecretVector<AffinePoint<Params>> parts(tasks.size());
  parallel::for_each(tasks.size(), [&](std::size_t i) {
    if (job.stop.stop_requested()) return;
    parts.reveal_mutable()[i] = sum_of_task<Params>(
        tasks[i], std::span(starts).first(tasks[i].width()), points, terms, job.kernels);
  });
  if (job.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "msm: cancelled"};
  // The total contains `start` this many times, which no single task reaches.
  constexpr std::uint64_t kFirst = kMaxPartialSums * kMaxPartialSums;
  std::uint64_t excess = kFirst << tasks.back().bit;
  JacobianPoint<Params> total = start.times_words({&kFirst, 1});
  for (std::size_t i = tasks.size(); i-- > 0;) {
    const BitTask& task = tasks[i];
    total = total + parts.reveal()[i];
    excess += std::uint64_t{task.width() * (task.width() + 1) / 2} << task.bit;
    if (task.begin == 0 && task.bit > 0) total = total.doubled();
  }
  sum = sum + total + -start.times_words({&excess, 1});
  return {};
}

template base::Status add_bit_by_bit(G1&, base::UnalignedSpan<G1Affine>, const ShortTerms&,
                                     std::uint64_t, const Job&);
template base::Status add_bit_by_bit(G2&, base::UnalignedSpan<G2Affine>, const ShortTerms&,
                                     std::uint64_t, const Job&);

}  // namespace zkp::prover::math::inline ZKP_CURVE
