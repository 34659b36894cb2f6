#pragma once

#include <stop_token>

#include "base/result.h"
#include "base/secret.h"
#include "base/unaligned_span.h"
#include "prover/math/kernels/tables.h"

namespace zkp::bindings::inline ZKP_CURVE {

using prover::math::Fr;

// Two polynomials of a degree less than n = 2^log_size, as their values at root^0, root^1 and so
// on. The values that the lists lack are 0.
struct Product {
  base::UnalignedSpan<Fr> a, b;
  std::size_t log_size;
  Fr root;
};

// Returns the n coefficients of the quotient of a * b by X^n - 1, in bit-reversed order. Fails with
// invalid_argument unless the root has the order n, or with cancelled.
// REQUIRES: both lists have the same length, at most n.
base::Result<base::SecretVector<Fr>> quotient_of(const Product& product,
                                                 const prover::math::Kernels& kernels,
                                                 const std::stop_token& stop);

// Returns the values of a b - c at root^1, root^3 and so on, where c has the values of a b on the
// domain. Here the root has the order 2 n, and the lists have the values at its even powers.
// REQUIRES: log_size < Domain::kMaxLog.
base::Result<base::SecretVector<Fr>> quotient_on_coset(const Product& product,
                                                       const prover::math::Kernels& kernels,
                                                       const std::stop_token& stop);

}  // namespace zkp::bindings::inline ZKP_CURVE
