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

// Partial sums, to each of which a round adds one point or nothing, in the same time.
template <class Params>
class PartialSums {
 public:
  using Affine = AffinePoint<Params>;

  PartialSums(std::span<const Affine> starts, const Kernels& kernels)
      : adder_(kernels),
        sums_(base::SecretVector<Affine>::copy_of(starts)),
        addends_(starts.size()),
        skips_(starts.size()) {
    for (Affine& sum : sums_.reveal_mutable()) to_sums_.push_back(&sum);
    for (Affine& addend : addends_.reveal_mutable()) to_addends_.push_back(&addend);
  }

  void set_addend(std::size_t i, const Affine& point, unsigned bit) {
    *to_addends_[i] = point;
    skips_.reveal_mutable()[i] = static_cast<std::uint8_t>((1 - bit) * kSkipB);
  }
  // Adds the first `count` addends. The next round has `next_count`, which is not more.
  void add_round(std::size_t count, std::size_t next_count) {
    continues_ = adder_.batch_adder().accumulate(
        {to_sums_.data(), to_addends_.data(), to_sums_.data(), skips_.reveal().data(), count},
        {.continues = continues_, .kept = next_count, .may_skip = true});
    if (continues_) return;
    using Words = Limbs<sizeof(Affine) / sizeof(std::uint64_t)>;
    for (std::size_t i = 0; i < count; ++i)
      adder_.add(to_addends_[i], *to_sums_[i], *to_addends_[i]);
    adder_.flush();
    for (std::size_t i = 0; i < count; ++i) {
      *to_sums_[i] =
          std::bit_cast<Affine>(select(skips_.reveal()[i] != 0, std::bit_cast<Words>(*to_sums_[i]),
                                       std::bit_cast<Words>(*to_addends_[i])));
    }
  }
  Affine total() && {
    for (std::size_t half = sums_.size() / 2; half > 0; half /= 2) {
      for (std::size_t i = 0; i < half; ++i)
        adder_.add(to_sums_[i], *to_sums_[i], *to_sums_[half + i]);
      adder_.flush();
    }
    return *to_sums_[0];
  }

 private:
  AffineAdder<Params> adder_;
  base::SecretVector<Affine> sums_, addends_;
  base::SecretVector<std::uint8_t> skips_;
  std::vector<Affine*> to_sums_, to_addends_;
  bool continues_ = false;
};

// Returns the sum of `starts` and of the task's points whose bit is set.
template <class Params>
AffinePoint<Params> sum_of_task(const BitTask& task, std::span<const AffinePoint<Params>> starts,
                                base::UnalignedSpan<AffinePoint<Params>> points,
                                const ShortTerms& terms, const Kernels& kernels) {
  static_assert(kMaxPartialSums <= AffineAdder<Params>::kCapacity);
  PartialSums<Params> sums(starts, kernels);
  for (std::size_t first = task.begin; first < task.end; first += starts.size()) {
    const std::size_t count = std::min(starts.size(), task.end - first);
    for (std::size_t i = 0; i < count; ++i)
      sums.set_addend(i, points[terms.indices[first + i]],
                      terms.scalars[first + i] >> task.bit & 1U);
    sums.add_round(count, std::min(count, task.end - first - count));
  }
  return std::move(sums).total();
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
