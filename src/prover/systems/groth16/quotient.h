#pragma once

#include <stop_token>

#include "prover/systems/groth16/prepared_key.h"

// These functions compute the quotient polynomial (a b - c) / (X^n - 1) of a proof, on the threads
// of the calling oneTBB arena. They return `cancelled` after a stop request, and data_loss if the
// key's file has changed since it was read.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// The vectors that the matrices A and B are multiplied by, with a value for each wire.
struct RowFactors {
  std::span<const math::Uint256> a, b;
  // Without this, the rows and their quotient take the same time for all values.
  bool skips_zeros = true;
};
// The products a and b of the matrices and these vectors, in every row of the domain.
struct RowValues {
  base::SecretVector<Fr> a, b;
  bool skips_zeros = true;
};
base::Result<RowValues> evaluate_rows(const ProvingKeyView& key, const RowFactors& factors,
                                      const math::Kernels& kernels, std::stop_token stop);

// Returns how many products a[i] * b[i] are not between -2^64 and 2^64.
std::size_t count_long_products(const RowValues& rows, const math::Kernels& kernels);

// The scalars for the points that Quotient names, in standard form. The division by the vanishing
// polynomial is already in the points.
struct QuotientValues {
  [[nodiscard]] std::span<const math::Uint256> quotient() const;  // The scalars for H or U.
  // Returns the scalars for V, if it is used.
  [[nodiscard]] std::span<const math::Uint256> products() const;

  base::SecretVector<Fr> stored_quotient, stored_products;
};
base::Result<QuotientValues> quotient_values(RowValues rows, Quotient kind, QuotientBasis basis,
                                             const math::Kernels& kernels, std::stop_token stop);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
