#include "bindings/arithmetic/curve_arithmetic.h"

#include <atomic>
#include <bit>

#include <fmt/format.h>

#include "base/os/large_pages.h"
#include "bindings/arithmetic/product_quotient.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/this_curve.h"
#include "prover/math/msm/msm.h"
#include "prover/math/ntt/chunks.h"
#include "prover/math/ntt/domain.h"

namespace zkp::bindings::inline ZKP_CURVE {
namespace {

namespace math = prover::math;

using Scalars = base::UnalignedSpan<Fr>;

static_assert(sizeof(Fr) == Arithmetic::kScalarBytes);
static_assert(Arithmetic::kMaxLogSize <= math::Domain::kMaxLog);

base::Error malformed(const std::string& message) {
  return base::Error{base::ErrorCode::invalid_argument, message}.with(base::Reason::malformed);
}

// Checks the invariant of Fr. With a larger scalar, an MSM would write outside its buckets.
base::Result<Scalars> read_scalars(base::ByteView bytes, const char* name) {
  const auto scalars = Scalars::from_bytes(bytes);
  std::atomic<bool> is_too_large = false;
  math::for_chunks(scalars.size(), [&](std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) {
      if (!math::less_than(scalars[i].limb, Fr::kModulus)) is_too_large = true;
    }
  });
  if (is_too_large) return malformed(fmt::format("{}: a number is not less than r", name));
  return scalars;
}

base::SecretVector<math::Uint256> standard_form(Scalars scalars, const math::Kernels& kernels) {
  constexpr Fr kToStandard{{1, 0, 0, 0}};
  base::SecretVector<math::Uint256> result(base::large_vector<math::Uint256>(scalars.size()));
  math::for_chunks(scalars.size(), [&](std::size_t begin, std::size_t end) {
    base::SecretVector<Fr> chunk(end - begin);
    const std::span<Fr> values = chunk.reveal_mutable();
    for (std::size_t i = begin; i < end; ++i) values[i - begin] = scalars[i];
    tables_of(kernels).fr.scale(values.data(), values.data(), &kToStandard, values.size());
    for (std::size_t i = begin; i < end; ++i) result.reveal_mutable()[i] = values[i - begin].limb;
  });
  return result;
}

template <class Affine>
base::Status sum_terms(const Arithmetic::Terms& terms, const prover::Job& job,
                       std::span<std::uint8_t> out) {
  ZKP_ASSERT(out.size() == sizeof(Affine));
  ZKP_TRY(const Scalars scalars, read_scalars(terms.scalars, "scalars"));
  ZKP_TRY(const auto total,
          math::msm(base::StridedSpan<Affine>(terms.points.data(), scalars.size(), terms.stride),
                    standard_form(scalars, job.kernels).reveal(), job.kernels, {.stop = job.stop}));
  const Affine sum = total.to_affine();
  if (!sum.is_on_curve()) return malformed("points: a point is not on the curve");
  std::memcpy(out.data(), &sum, sizeof sum);
  return {};
}

class ThisArithmetic final : public Arithmetic {
 public:
  [[nodiscard]] const prover::engine::Curve& curve() const override {
    return prover::engine::this_curve();
  }

  [[nodiscard]] std::size_t point_bytes(Group group) const override {
    return group == Group::g1 ? sizeof(math::G1Affine) : sizeof(math::G2Affine);
  }

  base::Status msm(Group group, const Terms& terms, const prover::Job& job,
                   std::span<std::uint8_t> sum) const override {
    return group == Group::g1 ? sum_terms<math::G1Affine>(terms, job, sum)
                              : sum_terms<math::G2Affine>(terms, job, sum);
  }

  base::Status quotient(const Factors& factors, Basis basis, const prover::Job& job,
                        std::span<std::uint8_t> coefficients) const override {
    ZKP_TRY(const Scalars a, read_scalars(factors.a, "a"));
    ZKP_TRY(const Scalars b, read_scalars(factors.b, "b"));
    ZKP_TRY(const Scalars root, read_scalars(factors.root, "root"));
    const auto log_size =
        static_cast<std::size_t>(std::countr_zero(coefficients.size() / kScalarBytes));
    const auto compute = basis == Basis::powers ? quotient_of : quotient_on_coset;
    ZKP_TRY(const auto result, compute({.a = a, .b = b, .log_size = log_size, .root = root[0]},
                                       job.kernels, job.stop));
    std::memcpy(coefficients.data(), result.reveal().data(), coefficients.size());
    return {};
  }
};

}  // namespace
}  // namespace zkp::bindings::inline ZKP_CURVE

namespace zkp::prover::engine {

template <>
const bindings::Arithmetic& implementation<bindings::Arithmetic, CurveId::ZKP_CURVE>() {
  static const bindings::ThisArithmetic kOnly;
  return kOnly;
}

}  // namespace zkp::prover::engine
