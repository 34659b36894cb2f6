#include "prover/math/pairing/final_exponentiation.h"

#include <bit>

#include "prover/math/kernels/tables.h"

// Each curve's folder has its final_exponentiation().
namespace zkp::prover::math::inline ZKP_CURVE {

Fq12 cyclotomic_power(const Fq12& base, std::span<const signed char> digits,
                      const Kernels& kernels) {
  const kernels::PairingKernel* const kernel = tables_of(kernels).pairing;
  if (kernel == nullptr) return power_by_digits(base, digits.data(), digits.size());
  auto words = std::bit_cast<kernels::Fq12Words>(base);
  kernel->cyclotomic_power(digits.data(), digits.size(), &words);
  return std::bit_cast<Fq12>(words);
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
