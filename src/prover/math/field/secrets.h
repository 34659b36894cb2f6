#pragma once

#include "prover/math/field/constant_time_inverse.h"
#include "prover/math/field/fq2.h"

// These functions work with secret elements in constant time, which means that no branch and no
// address depends on them. prover/tools/constant_time checks that under Valgrind.
namespace zkp::prover::math {

// Only that test sets this, to tell Valgrind about the bytes that become public.
inline void (*on_declassify)(void* bytes, std::size_t size_bytes) = nullptr;

// These functions state that values which derive from secrets are public from here on, so that
// branches may depend on them. Each call needs a comment that says why they reveal nothing.
template <class T>
void declassify(std::span<T> values) {
  if (on_declassify != nullptr) on_declassify(values.data(), values.size_bytes());
}
template <class T>
T declassified(const T& secret) {
  T value = secret;
  declassify(std::span(&value, 1));
  return value;
}

inline namespace ZKP_CURVE {

// Decides on a candidate of rejection sampling. The answer is public: a rejected candidate is not
// used, and everybody knows that the accepted one is below the modulus.
template <class Field>
bool is_accepted(const typename Field::Integer& candidate) {
  return declassified(less_than(candidate, Field::kModulus));
}

// Draws the same element from the same bytes as Fr::random().
inline Fr random_secret(base::Random& random) {
  while (true) {
    std::array<std::uint8_t, Fr::kBytes> bytes;
    random.fill(bytes);
    auto value = base::load_le<Uint256>(bytes.data());
    value.back() &= ~std::uint64_t{0} >> (64 * Fr::kWords - Fr::kBits);
    if (is_accepted<Fr>(value)) return Fr::from_standard(value);
  }
}

inline Fq negated_if(bool negate, const Fq& value) {
  return {select(negate, (-value).limb, value.limb)};
}
inline Fq2 negated_if(bool negate, const Fq2& value) {
  return {negated_if(negate, value.c0), negated_if(negate, value.c1)};
}

// Works like invert_batch(), and returns whether no element is 0.
template <class Field>
bool invert_secrets(std::span<Field> values, std::span<Field> scratch) {
  ZKP_ASSERT(scratch.size() >= values.size());
  const auto nonzero = [](const Field& value) {
    return Field{select(value.is_zero(), Field::kR, value.limb)};
  };
  Field product = Field::one();
  std::uint64_t zeros = 0;
  for (std::size_t i = 0; i < values.size(); ++i) {
    zeros |= opaque(std::uint64_t{values[i].is_zero()});
    scratch[i].limb = select(values[i].is_zero(), values[i].limb, product.limb);
    product *= nonzero(values[i]);
  }
  Field inverse = constant_time_inverse(product);
  for (std::size_t i = values.size(); i-- > 0;) {
    const Field value = nonzero(values[i]);
    values[i] = inverse * scratch[i];
    inverse *= value;
  }
  return zeros == 0;
}

}  // namespace ZKP_CURVE
}  // namespace zkp::prover::math
