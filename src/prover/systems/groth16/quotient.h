#pragma once

#include <stop_token>

#include "prover/systems/groth16/prepared_key.h"

// The quotient polynomial of a proof. It exists only if the witness satisfies the constraints.
// The functions run on the threads of the calling tbb arena. Errors: cancelled; data_loss if the
// file of the key was changed since it was read.
namespace zkp::prover::groth16 {

// a = A w, b = B w and a[i] * b[i] for the witness w, on the whole domain.
struct RowValues {
  base::SecretVector<Fr> a, b, products;
};
// REQUIRES: `key` and `witness` belong to the same circuit.
base::Result<RowValues> evaluate_rows(const ProvingKeyView& key, const circuit::Witness& witness,
                                      const backend::Kernels& kernels, std::stop_token stop);

// How many of the values are not between -2^64 and 2^64.
std::size_t count_long(std::span<const Fr> values);

// The scalars for the points that Quotient names, in standard form. The division by the vanishing
// polynomial is already in the points.
struct QuotientValues {
  [[nodiscard]] std::span<const field::Uint256> quotient() const;  // for H or U
  [[nodiscard]] std::span<const field::Uint256> products() const;  // for V; empty without them

  base::SecretVector<Fr> stored_quotient, stored_products;  // in the memory of the rows
};
base::Result<QuotientValues> quotient_values(RowValues rows, Quotient kind,
                                             const backend::Kernels& kernels, std::stop_token stop);

}  // namespace zkp::prover::groth16
