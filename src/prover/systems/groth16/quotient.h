#pragma once

#include "prover/systems/groth16/prove.h"

// The quotient polynomial of a proof. It exists only if the witness satisfies the constraints.
// Both functions run on the threads of the calling tbb arena. Errors: cancelled; data_loss if the
// file of the key was changed since it was read.
namespace zkp::prover::groth16 {

// a = A w, b = B w and c[i] = a[i] * b[i] for the witness w, on the whole domain.
struct RowValues {
  base::SecretVector<Fr> a, b, c;
};
// REQUIRES: `key` and `witness` belong to the same circuit.
base::Result<RowValues> evaluate_rows(const ProvingKeyView& key, const circuit::Witness& witness,
                                      const backend::Kernels& kernels, std::stop_token stop);

// The scalars for the points key.h, in standard form instead of Montgomery form: the values of the polynomial a b - c on the
// odd coset, where `rows` has the values of a, b and c on the domain.
// The division by the vanishing polynomial is already in key.h, as a constant factor.
base::Result<base::SecretVector<Fr>> quotient_values(RowValues rows, std::uint32_t domain_log,
                                                     const backend::Kernels& kernels,
                                                     std::stop_token stop);

}  // namespace zkp::prover::groth16
