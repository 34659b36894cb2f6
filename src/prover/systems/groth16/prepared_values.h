#pragma once

#include "prover/systems/groth16/quotient.h"
#include "prover/systems/groth16/unblinded.h"

// The scalars for the sums of a prepared key.
namespace zkp::prover::groth16 {

// In the order of ValueNumbers.
struct NumberedValues {
  std::span<const field::Uint256> wires, quotient = {}, products = {};

  [[nodiscard]] base::SecretVector<field::Uint256> select(
      std::span<const std::uint32_t> numbers) const;
};

// Whether prepared.c gives the right result for these values, and is not slower.
bool prefers_prepared_c(const PreparedKey& prepared, const RowValues& rows,
                        std::span<const field::Uint256> values, Values kind,
                        const backend::Kernels& kernels);

}  // namespace zkp::prover::groth16
