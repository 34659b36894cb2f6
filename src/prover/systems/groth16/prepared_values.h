#pragma once

#include "prover/systems/groth16/prove.h"

// This header selects the scalars for the sums of a prepared key.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// The scalars of a ColumnGroup that are not 0, and their columns.
struct Selection {
  base::SecretVector<std::uint32_t> columns;
  base::SecretVector<math::Uint256> scalars;
};

// The scalars of a proof, by their numbers (see ValueNumbers). Those of an empty list count as 0.
// `products` has (A w)[i] * (B w)[i] for each row i, if the key uses them (see Quotient).
struct NumberedValues {
  ValueNumbers first;
  std::span<const math::Uint256> wires, quotient = {}, products = {};

  [[nodiscard]] const math::Uint256& at(std::size_t number) const {
    static constexpr math::Uint256 kZero = {};
    const auto of = [number](std::span<const math::Uint256> list,
                             std::size_t begin) -> const math::Uint256& {
      return list.empty() ? kZero : list[number - begin];
    };
    if (number < first.quotient) return of(wires, 0);
    return number < first.products ? of(quotient, first.quotient) : of(products, first.products);
  }
  [[nodiscard]] Selection select(std::span<const std::uint32_t> numbers) const;
};

// Returns the values minus the key's baseline. Returns nothing if the key has no baseline, or if
// the values themselves have fewer scalars that take time, and the key can do without it.
std::optional<circom::Witness> difference_from_baseline(const PreparedKey& prepared,
                                                        std::span<const math::Uint256> values);

// Returns whether prepared.c, the precomputed points for the proof's point C, gives the right
// result for these values. PreparedKey explains the condition.
bool suits_prepared_c(const PreparedKey& prepared, std::span<const math::Uint256> values,
                      Values kind, const math::Kernels& kernels);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
