#include "prover/tools/check/analysis/data_flow.h"

#include <ranges>

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

// Returns y if the row is x^2 = y, for a sum x. Otherwise returns kNone.
Wire square_in(const RowTerms& row) {
  return row.c.size() == 1 && are_proportional(row.a, row.b) ? row.c[0].wire : kNone;
}

bool begins_fourth_power(const NormalCircuit& circuit, Row row) {
  const Wire square = square_in(circuit.row(row));
  return square != kNone && std::ranges::any_of(circuit.some_rows_of(square), [&](Row next) {
           return has_wire(circuit.row(next).a, square) && square_in(circuit.row(next)) != kNone;
         });
}

}  // namespace

DataFlow::DataFlow(const NormalCircuit& circuit, const Uniqueness& uniqueness)
    : only_derives_(circuit.row_count()),
      marks_(circuit.wire_count()),
      hash_distances_(circuit.wire_count(), kFar),
      unused_depths_(circuit.wire_count()) {
  classify_rows(circuit, uniqueness);
  mark_verdicts(circuit, uniqueness);
  for (const Wire wire : circuit.outputs()) marks_[wire] |= kOutput | kUsed;
  // The bits of one number share their row, which is read again only if it has something new.
  std::vector<std::uint8_t> passed(circuit.row_count());
  for (const Wire wire : uniqueness.order | std::views::reverse) {
    const Row row = uniqueness.reasons[wire];
    const auto reach = static_cast<std::uint8_t>(marks_[wire] & (kOutput | kCheck));
    if (row == kNone || ((reach & ~passed[row]) == 0 && !is_hashed(wire))) continue;
    passed[row] |= reach;
    const auto distance = static_cast<std::uint8_t>(hash_distances_[wire] + 1);
    for (const Wire operand : circuit.wires_of(row)) {
      marks_[operand] |= reach;
      hash_distances_[operand] = std::min(hash_distances_[operand], distance);
    }
  }
  measure_unused_chains(circuit, uniqueness);
}

void DataFlow::measure_unused_chains(const NormalCircuit& circuit, const Uniqueness& uniqueness) {
  for (const Wire wire : uniqueness.order) {
    const Row row = uniqueness.reasons[wire];
    if (row == kNone || !only_derives_[row] || reaches_check(wire) || reaches_output(wire))
      continue;
    unsigned depth = 0;
    for (const Wire operand : circuit.wires_of(row))
      depth = std::max<unsigned>(depth, unused_depths_[operand]);
    if (!circuit.row(row).is_linear()) ++depth;
    unused_depths_[wire] = static_cast<std::uint8_t>(std::min(depth, kMinDepthOfLongCalculation));
  }
}

void DataFlow::classify_rows(const NormalCircuit& circuit, const Uniqueness& uniqueness) {
  std::vector<Wire> results(circuit.row_count(), kNone);
  for (Wire wire = 0; wire < circuit.wire_count(); ++wire) {
    const Row row = uniqueness.reasons[wire];
    if (row == kNone) continue;
    // An inverse exists only if its operand is not 0, so its row is a check.
    const bool inverts =
        without_constant(circuit.row(row).c).empty() && !circuit.row(row).c.empty();
    only_derives_[row] = results[row] == kNone && !circuit.has_bit_row(wire) && !inverts;
    results[row] = wire;
  }
  for (Row row = 0; row < circuit.row_count(); ++row) {
    if (const Wire result = result_of_zero_test(circuit, row); result != kNone) {
      results[row] = result;
      only_derives_[row] = true;
      marks_[result] |= kVerdict;
    }
    if (begins_fourth_power(circuit, row)) {
      for (const Term& term : circuit.row(row).a) hash_distances_[term.wire] = 0;
    }
    if (circuit.makes_bit(row)) continue;
    for (const Wire wire : circuit.wires_of(row)) {
      if (wire != results[row]) marks_[wire] |= kUsed;
      if (!only_derives_[row]) marks_[wire] |= kCheck;
    }
  }
}

// circomlib's comparators give 1 minus the highest bit of a difference.
void DataFlow::mark_verdicts(const NormalCircuit& circuit, const Uniqueness& uniqueness) {
  for (const Wire wire : uniqueness.order) {
    const Row row = uniqueness.reasons[wire];
    if (row == kNone || !circuit.range(wire).is_bit() || circuit.has_bit_row(wire)) continue;
    const auto wires = circuit.wires_of(row);
    const bool is_from_verdict = std::ranges::any_of(wires, [&](Wire other) {
      const bool is_bit_of_number =
          circuit.has_bit_row(other) && uniqueness.reasons[other] != kNone;
      return is_verdict(other) ||
             (is_bit_of_number && wires.size() == 2 && circuit.row(row).is_linear());
    });
    if (is_from_verdict) marks_[wire] |= kVerdict;
  }
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
