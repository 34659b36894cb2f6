#include "prover/tools/trusted_setup/combination.h"

#include <bit>

#include "prover/math/ntt/domain.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

std::vector<math::Uint256> random_weights(std::size_t count, base::Random& random) {
  std::vector<std::array<std::uint64_t, 2>> halves(count);
  random.fill({reinterpret_cast<std::uint8_t*>(halves.data()), count * sizeof(halves[0])});
  std::vector<math::Uint256> weights;
  weights.reserve(count);
  for (const auto& [low, high] : halves) weights.push_back({low, high, 0, 0});
  return weights;
}

base::Result<std::vector<math::Uint256>> evaluate_on_domain(std::vector<math::Fr> coefficients,
                                                            const Job& job) {
  const math::Domain domain(static_cast<std::size_t>(std::countr_zero(coefficients.size())),
                            job.kernels);
  ZKP_CHECK(domain.forward(coefficients, job.stop));
  std::vector<math::Uint256> values;
  values.reserve(coefficients.size());
  for (const math::Fr& value : coefficients) values.push_back(value.to_standard());
  return values;
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
