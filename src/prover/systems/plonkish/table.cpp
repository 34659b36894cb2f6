#include "prover/systems/plonkish/table.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "prover/math/ntt/roots.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

Fr GateTable::root() const { return math::root_of_order(domain_log2); }

std::string GateTable::find_fault() const {
  if (domain_log2 < kMinDomainLog2 || domain_log2 > kMaxDomainLog2) {
    return fmt::format("has 2^{} rows, want 2^{} to 2^{}", domain_log2, kMinDomainLog2,
                       kMaxDomainLog2);
  }
  if (public_count > size()) {
    return fmt::format("has {} public signals, but only {} rows", public_count, size());
  }
  const Fr first = k1.power(size()), second = k2.power(size());
  if (first.is_zero() || second.is_zero() || first.is_one() || second.is_one() || first == second) {
    return "has k1 and k2 that do not give three different cosets";
  }
  return {};
}

// Uses the formula L_i(x) = w^i (x^n - 1) / (n (x - w^i)).
TableAt GateTable::at(const Fr& x, std::span<const Fr> public_signals) const {
  const std::size_t count = std::max<std::size_t>(1, public_signals.size());
  const Fr w = root(), n = Fr::from_u64(size());
  TableAt at{.vanishing = x.power(size()) - Fr::one()};
  std::vector<Fr> lagrange(count), scratch(count);
  Fr point = Fr::one();
  for (Fr& denominator : lagrange) {
    denominator = n * (x - point);
    at.denominators *= denominator;
    point *= w;
  }
  math::invert_batch<Fr>(lagrange, scratch);
  Fr numerator = at.vanishing;
  at.first_lagrange = lagrange[0] * numerator;
  for (std::size_t i = 0; i < public_signals.size(); ++i, numerator *= w) {
    at.public_sum += public_signals[i] * lagrange[i] * numerator;
  }
  return at;
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
