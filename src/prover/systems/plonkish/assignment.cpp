#include "prover/systems/plonkish/assignment.h"

#include <algorithm>
#include <atomic>

#include "prover/systems/proof_system.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {
namespace {

base::Error key_has_changed() {
  return {base::ErrorCode::data_loss, "the key has changed since it was checked",
          base::Reason::malformed, base::Subject::zkey};
}

base::Error malformed_witness(const char* text) {
  return {base::ErrorCode::invalid_argument, text, base::Reason::malformed, base::Subject::wtns};
}

// Returns the values of the witness, followed by the values of the wires that additions define.
base::Result<Polynomial> wire_values(const Key& key, std::span<const math::Uint256> witness,
                                     const Job& job) {
  if (witness[0] != math::Uint256{1, 0, 0, 0}) {
    return malformed_witness("witness: want the value 1 for wire 0");
  }
  Polynomial values(witness.size() + key.additions.size());
  for (std::size_t i = 1; i < witness.size(); ++i) {
    if (!math::less_than(witness[i], Fr::kModulus)) {
      return malformed_witness("witness: a value is not below the prime");
    }
    values[i].limb = witness[i];
  }
  for_rows(witness.size(), job.kernels, [&](const RowRange& rows) {  // Convert to Montgomery form.
    (Block(rows, values) * Fr{Fr::kRSquared}).store(values.span());
  });
  for (std::size_t wire = witness.size(); wire < values.size(); ++wire) {
    const auto [wires, factors] = key.additions[wire - witness.size()];
    if (std::ranges::max(wires) >= wire) return key_has_changed();
    values[wire] = values[wires[0]] * factors[0] + values[wires[1]] * factors[1];
  }
  return values;
}

bool satisfies_gates(const Key& key, const Assignment& assignment, const Job& job) {
  const auto& signals = assignment.public_signals;
  const auto& columns = assignment.columns;
  std::atomic<bool> all = true;
  for_rows(key.gate_count(), job.kernels, [&](const RowRange& rows) {
    const auto fixed = [&](Fixed polynomial) { return key.values(polynomial, rows); };
    const Block sums =
        gate_terms<Block>({{{rows, columns[0]}, {rows, columns[1]}, {rows, columns[2]}}}, fixed) +
        fixed(kQc);
    for (std::size_t i = 0, row = rows.first; i < rows.count; ++i, ++row) {
      if (sums.values()[i] != (row < signals.size() ? signals[row] : Fr::zero())) all = false;
    }
  });
  return all;
}

}  // namespace

base::Result<Assignment> assign(const Key& key, const circom::Witness& witness, const Job& job) {
  ZKP_TRY(const Polynomial values, wire_values(key, witness.reveal(), job));
  Assignment assignment;
  for (std::size_t i = 1; i <= key.table().public_count; ++i) {
    assignment.public_signals.push_back(values[i]);
  }
  std::atomic<bool> has_changed = false;
  math::parallel::for_each(kColumns, [&](std::size_t column) {
    Polynomial& filled = assignment.columns[column] = Polynomial(key.table().size());
    for (std::size_t row = 0; row < key.gate_count() && !has_changed; ++row) {
      const std::uint32_t wire = key.wires[column][row];
      if (wire < values.size()) {
        filled[row] = values[wire];
      } else {
        has_changed = true;
      }
    }
  });
  if (has_changed) return key_has_changed();
  if (!satisfies_gates(key, assignment, job)) return unsatisfied_witness();
  return assignment;
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
