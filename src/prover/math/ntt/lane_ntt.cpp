#include <algorithm>

#include "base/scratch.h"
#include "prover/math/ntt/domain.h"
#include "prover/math/ntt/ntt.h"
#include "prover/math/ntt/roots.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/parallel/per_thread.h"

// This file implements Ntt with a vector backend's NttKernel, and builds its twiddle factors.
namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

using kernels::ElementWords;
using kernels::kNttLanes;
using kernels::LaneTwiddle;
using kernels::NttKernel;
using kernels::NttPlan;
using kernels::Twiddle;

static_assert(sizeof(Fr) == sizeof(ElementWords) && sizeof(Uint256) == sizeof(ElementWords));

#if defined(__wasm__)
// Below 2^kMinLog values, compiling NttKernel takes longer than it saves in several proofs.
constexpr std::size_t kMinLog = 15;
#else
constexpr std::size_t kMinLog = 6;  // The smallest matrix has 8 rows and 8 columns.
#endif

std::size_t power_of_two(std::size_t log) { return std::size_t{1} << log; }

ElementWords* words_of(std::span<Fr> elements) {
  return reinterpret_cast<ElementWords*>(elements.data());
}
const ElementWords* words_of(std::span<const Fr> elements) {
  return reinterpret_cast<const ElementWords*>(elements.data());
}

std::vector<Twiddle> twiddles(const NttKernel& kernel, std::vector<Fr> numbers) {
  const std::size_t blocks = (numbers.size() + kNttLanes - 1) / kNttLanes;
  numbers.resize(blocks * kNttLanes);
  std::vector<Twiddle> result(numbers.size());
  kernel.make_twiddles(words_of(std::span<const Fr>(numbers)), blocks, result.data());
  return result;
}

// Generates one geometric sequence per lane, with the ratio ratio[lane] or ratio[lane]^fine.
class LanePowers {
 public:
  LanePowers(const kernels::FieldKernels<Fr>& field, const Fr* ratio, std::size_t fine)
      : field_(field), fine_ratio_(ratio), coarse_ratio_(ratio, ratio + kNttLanes) {
    for (; fine > 1; fine /= 2) {
      field_.square(coarse_ratio_.data(), coarse_ratio_.data(), kNttLanes);
    }
  }
  // Writes first, first * ratio, first * ratio^2 and so on to `out`. Returns the end.
  Fr* add_fine(const Fr* first, std::size_t length, Fr* out) const {
    return add(first, fine_ratio_, length, out);
  }
  Fr* add_coarse(const Fr* first, std::size_t length, Fr* out) const {
    return add(first, coarse_ratio_.data(), length, out);
  }

 private:
  Fr* add(const Fr* first, const Fr* ratio, std::size_t length, Fr* out) const {
    Fr* next = std::copy_n(first, kNttLanes, out);
    for (std::size_t i = 1; i < length; ++i, next += kNttLanes) {
      field_.multiply(next, next - kNttLanes, ratio, kNttLanes);
    }
    return next;
  }

  const kernels::FieldKernels<Fr>& field_;
  const Fr* fine_ratio_;
  std::vector<Fr> coarse_ratio_;
};

class LaneNtt final : public Ntt {
 public:
  LaneNtt(std::size_t log, std::size_t row_log2, const NttKernel& kernel,
          const kernels::FieldKernels<Fr>& field)
      : kernel_(kernel) {
    const std::size_t column_log2 = log - row_log2;
    plan_.rows = power_of_two(row_log2);
    plan_.columns = power_of_two(column_log2);
    plan_.coarse = power_of_two(column_log2 / 2);
    plan_.fine = plan_.columns / plan_.coarse;
    const std::size_t longest =
        std::max(row_log2, column_log2);  // The shorter transforms use a prefix of the factors.
    const Fr root = root_of_order(longest);
    dif_ = twiddles(kernel, bit_reversed_powers(power_of_two(longest) / 2, root, Fr::one()));
    dit_ = twiddles(kernel, layered_powers(power_of_two(longest), root.inverse()));
    const Fr shift = root_of_order(std::min(log + 1, Domain::kMaxLog)).inverse();
    coset_ =
        twiddles(kernel, bit_reversed_powers(plan_.columns, shift.power(plan_.rows), Fr::one()));
    make_lane_twiddles(log, shift, field);
    plan_.dif = dif_.data();
    plan_.dit = dit_.data();
    plan_.coset = coset_.data();
    plan_.rows_of_eight = rows_of_eight_.data();
  }

  void dif(std::span<Fr> values, const std::stop_token& stop) const override {
    ElementWords* const elements = words_of(values);
    for_blocks(plan_.columns, plan_.rows, kernel_.dif_columns, elements, stop);
    for_blocks(plan_.rows, plan_.columns, kernel_.dif_rows, elements, stop);
  }

  void to_odd_coset(std::span<Fr> values, const std::stop_token& stop) const override {
    ElementWords* const elements = words_of(values);
    for_blocks(plan_.columns, plan_.rows, kernel_.dif_columns, elements, stop);
    for_blocks(plan_.rows, plan_.columns, kernel_.coset_rows, elements, stop);
    for_blocks(plan_.columns, plan_.rows, kernel_.dit_columns, elements, stop);
  }

  void to_derivative(std::span<Fr> values, const std::stop_token& stop) const override {
    ElementWords* const elements = words_of(values);
    for_blocks(plan_.columns, plan_.rows, kernel_.dif_columns, elements, stop);
    for_blocks(plan_.rows, plan_.columns, kernel_.derivative_rows, elements, stop);
    for_blocks(plan_.columns, plan_.rows, kernel_.dit_columns, elements, stop);
  }

  void multiply_subtract(std::span<Fr> a, std::span<const Fr> b, std::span<const Fr> c,
                         std::span<Uint256> out) const override {
    ZKP_ASSERT(a.size() % kNttLanes == 0);
    kernel_.multiply_subtract(words_of(a), words_of(b), words_of(c), a.size(),
                              reinterpret_cast<ElementWords*>(out.data()));
  }

 private:
  using Step = void (*)(const NttPlan&, ElementWords*, std::size_t, void*);

  // Calls `step` on `count` rows or columns of `length` values each, eight at a time.
  void for_blocks(std::size_t count, std::size_t length, Step step, ElementWords* elements,
                  const std::stop_token& stop) const {
    const std::size_t size_bytes = kernel_.scratch_bytes(length);
    parallel::PerThread<base::Scratch> scratches([&] { return base::Scratch(size_bytes); });
    parallel::for_each(count / kNttLanes, [&](std::size_t i) {
      if (stop.stop_requested()) return;
      step(plan_, elements, i * kNttLanes, scratches.local().data());
    });
  }

  void make_lane_twiddles(std::size_t log, const Fr& shift,
                          const kernels::FieldKernels<Fr>& field) {
    const Fr root = root_of_order(log);
    const Fr size_inverse = Fr::from_u64(power_of_two(log)).inverse();
    const std::vector<Fr> ratios = bit_reversed_powers(plan_.rows, root, Fr::one());
    const std::vector<Fr> inverse_ratios =
        bit_reversed_powers(plan_.rows, root.inverse(), Fr::one());
    const std::vector<Fr> shifts = bit_reversed_powers(plan_.rows, shift, -size_inverse);
    const std::vector<Fr> ones(kNttLanes, Fr::one());
    const std::vector<Fr> scales(kNttLanes, size_inverse * Fr::from_u64(std::uint64_t{1} << 52));
    const std::size_t count = plan_.twiddles_per_block();
    rows_of_eight_.resize(plan_.rows / kNttLanes * count);
    parallel::for_each(plan_.rows / kNttLanes, [&](std::size_t block) {
      const std::size_t row = block * kNttLanes;
      const LanePowers powers{field, &ratios[row], plan_.fine};
      const LanePowers inverse_powers{field, &inverse_ratios[row], plan_.fine};
      std::vector<Fr> numbers(count * kNttLanes);
      Fr* next = numbers.data();
      next = powers.add_coarse(ones.data(), plan_.coarse, next);
      next = powers.add_fine(ones.data(), plan_.fine, next);
      next = std::copy_n(ones.data(), kNttLanes, next);
      if (row == 0) next[-static_cast<std::ptrdiff_t>(kNttLanes)] = -Fr::one();
      next = inverse_powers.add_fine(&shifts[row], plan_.fine, next);
      next = inverse_powers.add_coarse(ones.data(), plan_.coarse, next);
      inverse_powers.add_fine(scales.data(), plan_.fine, next);
      kernel_.make_lane_twiddles(words_of(std::span<const Fr>(numbers)), count,
                                 &rows_of_eight_[block * count]);
    });
  }

  const NttKernel& kernel_;
  NttPlan plan_{};
  std::vector<Twiddle> dif_, dit_, coset_;
  std::vector<LaneTwiddle> rows_of_eight_;
};

}  // namespace

std::unique_ptr<const Ntt> make_ntt(std::size_t log_size, const Kernels& kernels) {
  if (tables_of(kernels).ntt == nullptr || log_size < kMinLog)
    return make_butterfly_ntt(log_size, kernels);
  return make_lane_ntt(log_size, log_size / 2, kernels);
}

std::unique_ptr<const Ntt> make_lane_ntt(std::size_t log_size, std::size_t row_log2,
                                         const Kernels& kernels) {
  return std::make_unique<LaneNtt>(log_size, row_log2, *tables_of(kernels).ntt,
                                   tables_of(kernels).fr);
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
