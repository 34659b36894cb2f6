#include "prover/circom/constraints/incidence.h"

#include <numeric>

#include "base/heap_sort.h"

namespace zkp::prover::circom::inline ZKP_CURVE {

Incidence::Incidence(const ConstraintSystem& system)
    : row_starts_{0}, wire_starts_(std::size_t{system.wire_count} + 1) {
  const auto row_count = static_cast<std::uint32_t>(system.constraint_count());
  std::vector<std::uint32_t> wires;
  for (std::uint32_t row = 0; row < row_count; ++row) {
    wires.clear();
    for (const SparseMatrix* matrix : {&system.a, &system.b, &system.c}) {
      for (const Term& term : matrix->row(row)) {
        if (term.wire != 0) wires.push_back(term.wire);
      }
    }
    base::heap_sort(wires);
    wires_.insert(wires_.end(), wires.begin(), std::unique(wires.begin(), wires.end()));
    row_starts_.push_back(wires_.size());
  }
  for (const std::uint32_t wire : wires_) ++wire_starts_[wire];
  std::partial_sum(wire_starts_.begin(), wire_starts_.end(), wire_starts_.begin());
  rows_.resize(wires_.size());
  for (std::uint32_t row = row_count; row-- > 0;) {
    for (const std::uint32_t wire : wires_of(row)) rows_[--wire_starts_[wire]] = row;
  }
}

}  // namespace zkp::prover::circom::inline ZKP_CURVE
