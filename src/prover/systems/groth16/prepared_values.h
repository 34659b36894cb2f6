#pragma once

#include "prover/systems/groth16/quotient.h"

// This header selects the scalars for the sums of a prepared key.
namespace zkp::prover::groth16::inline ZKP_CURVE {

// Says what the values are that a prover multiplies by the points of a key.
enum class Values : std::uint8_t {
  witness,  // If they violate a constraint, the result only has to be an invalid proof.
  share,    // Any vector is allowed, and must give the same result as the key's own points.
};

// The scalars of a proof. A scalar's number is its index in the concatenation of the three lists.
// `products` has (A w)[i] * (B w)[i] for each row i, if the key uses them (see Quotient).
struct NumberedValues {
  std::span<const field::Uint256> wires, quotient = {}, products = {};

  [[nodiscard]] base::SecretVector<field::Uint256> select(
      std::span<const std::uint32_t> numbers) const;
};

// Returns whether prepared.c, the precomputed points for the proof's point C, gives the right
// result for these values, and is not slower. PreparedKey explains the conditions.
bool prefers_prepared_c(const PreparedKey& prepared, const RowValues& rows,
                        std::span<const field::Uint256> values, Values kind,
                        const backend::Kernels& kernels);

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
