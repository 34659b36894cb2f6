#include "prover/systems/plonkish/fixed_values.h"

#include <fmt/format.h>

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

base::Result<FixedValues> FixedValues::from_constraints(const circom::ConstraintSystem& constraints,
                                                        const Dialect& dialect) {
  ZKP_CHECK(dialect.check_curve(base::Subject::r1cs));
  Gates gates = gates_of(constraints, dialect.zero_terms);
  GateTable table{.public_count = gates.public_count};
  while (table.size() < gates.rows.size() + dialect.blinding_rows) ++table.domain_log2;
  if (table.domain_log2 > kMaxDomainLog2) {
    return fault_in(base::Subject::r1cs, base::Reason::malformed,
                    fmt::format("the circuit has {} gates, {} can have 2^{}", gates.rows.size(),
                                dialect.title, kMaxDomainLog2));
  }
  auto permutation = copy_permutation(gates, table.size() - dialect.blinding_rows, table.size());
  return FixedValues{std::move(gates), table, std::move(permutation)};
}

Polynomial FixedValues::column(Fixed polynomial) const {
  constexpr std::size_t kChunk = 4096;
  const std::size_t n = table.size();
  Polynomial values(n);
  if (polynomial < kSelectorCount) {
    for (std::size_t i = 0; i < gates.rows.size(); ++i)
      values[i] = gates.rows[i].selectors[polynomial];
    return values;
  }
  const Fr w = table.root();
  const Columns<Powers> names = {{{w, n}, {w, n, table.k1}, {w, n, table.k2}}};
  const auto places = std::span(permutation).subspan((polynomial - kSelectorCount) * n, n);
  math::parallel::for_chunks(n, kChunk, [&](std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) values[i] = names[places[i] / n][places[i] % n];
  });
  return values;
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
