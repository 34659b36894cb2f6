// Implements the functions of zkp.h for other provers. WebAssembly leaves them out.
#include <bit>

#include <fmt/format.h>

#include "bindings/arithmetic/curve_arithmetic.h"
#include "bindings/c/handles.h"
#include "prover/engine/all_curves.h"
#include "prover/math/parallel/threads.h"

namespace zkp::bindings {
namespace {

base::Error wrong_arguments(const std::string& message) {
  return base::Error{base::ErrorCode::invalid_argument, message}.with(
      base::Reason::wrong_arguments);
}

base::Result<const Arithmetic*> arithmetic_of(const char* curve_name) {
  ZKP_CHECK(require(curve_name, "curve"));
  const prover::engine::Curve* const curve = prover::engine::curve_named(curve_name);
  if (curve != nullptr) return &prover::engine::implementation_for<Arithmetic>(*curve);
  return base::Error{base::ErrorCode::invalid_argument, "the curve must be bn254 or bls12-381"}
      .with(base::Reason::unsupported_curve);
}

base::Status check_length(std::size_t length, const char* name) {
  if (length <= std::size_t{1} << Arithmetic::kMaxLogSize) return {};
  return base::Error{
      base::ErrorCode::too_large,
      fmt::format("{} is {}, and the limit is 2^{}", name, length, Arithmetic::kMaxLogSize)};
}

// Wraps the caller's list, which may be null if it is empty.
base::Result<base::ByteView> list_of(const void* data, std::size_t size_bytes, const char* name) {
  if (size_bytes != 0) ZKP_CHECK(require(data, name));
  return base::ByteView{static_cast<const std::uint8_t*>(data), size_bytes};
}

template <class Step>
base::Status run_step(const zkp_job* job, const Step& step) {
  ZKP_TRY(const auto context, job_of(job));
  return prover::math::parallel::run_on(context.threads, [&] { return step(context.unwatched()); });
}

zkp_error* msm(const char* curve, Arithmetic::Group group, const void* points,
               std::optional<std::size_t> stride, const void* scalars, std::size_t count,
               const zkp_job* job, void* sum) {
  return call(ZKP_INTERNAL, [&]() -> base::Status {
    ZKP_TRY(const Arithmetic* const arithmetic, arithmetic_of(curve));
    ZKP_CHECK(check_length(count, "count"));
    ZKP_CHECK(require(sum, "sum"));
    const std::size_t point_bytes = arithmetic->point_bytes(group);
    constexpr std::size_t kMaxStride = 4096;
    Arithmetic::Terms terms{.stride = stride.value_or(point_bytes)};
    if (terms.stride < point_bytes || terms.stride > kMaxStride) {
      return wrong_arguments(
          fmt::format("stride is {}, expected {} to {}", terms.stride, point_bytes, kMaxStride));
    }
    ZKP_TRY(terms.points,
            list_of(points, count == 0 ? 0 : (count - 1) * terms.stride + point_bytes, "points"));
    ZKP_TRY(terms.scalars, list_of(scalars, count * Arithmetic::kScalarBytes, "scalars"));
    return run_step(job, [&](const prover::Job& context) {
      return arithmetic->msm(group, terms, context, {static_cast<std::uint8_t*>(sum), point_bytes});
    });
  });
}

zkp_error* quotient(const char* curve, Arithmetic::Basis basis, const void* a, const void* b,
                    std::size_t count, const void* root, std::size_t size, const zkp_job* job,
                    void* coefficients) {
  return call(ZKP_INTERNAL, [&]() -> base::Status {
    constexpr std::size_t kScalar = Arithmetic::kScalarBytes;
    ZKP_TRY(const Arithmetic* const arithmetic, arithmetic_of(curve));
    ZKP_CHECK(check_length(size, "size"));
    if (basis == Arithmetic::Basis::odd_coset) ZKP_CHECK(check_length(2 * size, "twice the size"));
    if (!std::has_single_bit(size) || size < count) {
      return wrong_arguments(
          fmt::format("size is {}, expected a power of two that is at least {}", size, count));
    }
    ZKP_CHECK(
        require(coefficients, basis == Arithmetic::Basis::odd_coset ? "values" : "coefficients"));
    Arithmetic::Factors factors;
    ZKP_TRY(factors.a, list_of(a, count * kScalar, "a"));
    ZKP_TRY(factors.b, list_of(b, count * kScalar, "b"));
    ZKP_TRY(factors.root, list_of(root, kScalar, "root"));
    return run_step(job, [&](const prover::Job& context) {
      return arithmetic->quotient(factors, basis, context,
                                  {static_cast<std::uint8_t*>(coefficients), size * kScalar});
    });
  });
}

}  // namespace
}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_error* zkp_msm_g1(const char* curve, const void* points, const void* scalars, size_t count,
                      const zkp_job* job, void* sum) {
  return msm(curve, Arithmetic::Group::g1, points, {}, scalars, count, job, sum);
}

zkp_error* zkp_msm_g2(const char* curve, const void* points, const void* scalars, size_t count,
                      const zkp_job* job, void* sum) {
  return msm(curve, Arithmetic::Group::g2, points, {}, scalars, count, job, sum);
}

zkp_error* zkp_msm_g1_strided(const char* curve, const void* points, size_t stride,
                              const void* scalars, size_t count, const zkp_job* job, void* sum) {
  return msm(curve, Arithmetic::Group::g1, points, stride, scalars, count, job, sum);
}

zkp_error* zkp_msm_g2_strided(const char* curve, const void* points, size_t stride,
                              const void* scalars, size_t count, const zkp_job* job, void* sum) {
  return msm(curve, Arithmetic::Group::g2, points, stride, scalars, count, job, sum);
}

zkp_error* zkp_quotient(const char* curve, const void* a, const void* b, size_t count,
                        const void* root, size_t size, const zkp_job* job, void* coefficients) {
  return quotient(curve, Arithmetic::Basis::powers, a, b, count, root, size, job, coefficients);
}

zkp_error* zkp_quotient_on_coset(const char* curve, const void* a, const void* b, size_t count,
                                 const void* root, size_t size, const zkp_job* job, void* values) {
  return quotient(curve, Arithmetic::Basis::odd_coset, a, b, count, root, size, job, values);
}
