#include "prover/math/points/batch_adder.h"

#include "base/scratch.h"
#include "prover/math/field/constant_time_inverse.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

template <bool IsSecret>
bool invert_element(std::uint64_t* element) noexcept {
  Fq value;
  std::memcpy(value.limb.data(), element, sizeof value.limb);
  value = IsSecret ? constant_time_inverse(value) : value.inverse();
  std::memcpy(element, value.limb.data(), sizeof value.limb);
  return !value.is_zero();
}

template <class Params>
class KernelAdder final : public BatchAdder<Params> {
 public:
  using Affine = AffinePoint<Params>;
  static constexpr std::size_t kWords = sizeof(typename Params::Coordinate) / sizeof(std::uint64_t);
  using Kernel = kernels::AdditionKernel<kWords>;
  using Point = kernels::PointWords<kWords>;
  static_assert(sizeof(Affine) == sizeof(Point));

  KernelAdder(const Kernel& kernel, std::size_t capacity)
      : kernel_(kernel), scratch_(kernel.scratch_bytes(capacity)) {}

  bool add(const Additions<Affine>& batch) override {
    return kernel_.add(words_of(batch), scratch_.data(),
                       batch.are_secret ? invert_element<true> : invert_element<false>);
  }
  bool accumulate(const Additions<Affine>& batch, RunningSums running) override {
    return kernel_.accumulate(words_of(batch), running, scratch_.data(), invert_element<false>);
  }

 private:
  static Additions<Point> words_of(const Additions<Affine>& batch) {
    return {.a = reinterpret_cast<const Point* const*>(batch.a),
            .b = reinterpret_cast<const Point* const*>(batch.b),
            .out = reinterpret_cast<Point* const*>(batch.out),
            .negate = batch.negate,
            .count = batch.count,
            .are_secret = batch.are_secret};
  }

  const Kernel& kernel_;
  base::Scratch scratch_;
};

}  // namespace

template <class Params>
std::unique_ptr<BatchAdder<Params>> make_batch_adder(const Kernels& kernels, std::size_t capacity) {
  const auto* const kernel = addition_kernel<Params>(kernels);
  if (kernel == nullptr) return make_array_adder<Params>(kernels, capacity);
  return std::make_unique<KernelAdder<Params>>(*kernel, capacity);
}

template std::unique_ptr<BatchAdder<G1Params>> make_batch_adder(const Kernels&, std::size_t);
template std::unique_ptr<BatchAdder<G2Params>> make_batch_adder(const Kernels&, std::size_t);

}  // namespace zkp::prover::math::inline ZKP_CURVE
