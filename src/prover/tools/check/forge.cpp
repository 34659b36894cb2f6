#include "prover/tools/check/forge.h"

#include "prover/tools/check/analysis/evidence.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

std::optional<circom::Witness> forge(const circom::ConstraintSystem& system,
                                     const circom::Witness& honest,
                                     std::span<const WireValue> changes,
                                     const std::stop_token& stop) {
  circom::Witness changed = circom::Witness::copy_of(honest.reveal());
  std::vector<bool> is_changed(system.wire_count);
  for (const auto& [wire, value] : changes) {
    changed.reveal_mutable()[wire] = value;
    is_changed[wire] = true;
  }
  if (circom::check_satisfied(system, changed).ok()) return changed;

  const NormalCircuit circuit(system, stop);
  Combination fixed;
  for (Wire wire = 1; wire < system.wire_count; ++wire) {
    if (!is_changed[wire] && !is_input_wire(system, wire)) continue;
    const Fr value = Fr::from_standard(changed.reveal()[wire]);
    const Term same = circuit.term_of(wire);
    if (same.wire == 0 && same.coefficient != value) return std::nullopt;
    if (same.wire != 0) fixed.push_back({same.wire, value});
  }
  WorkMeter effort(WorkMeter::Clock::time_point::max(), stop);
  const Uniqueness uniqueness = prove_unique(circuit, {}, effort);
  WitnessCollector collector(system, circuit, uniqueness, effort);
  collector.add_witness(honest);
  return collector.find_witness_with(fixed);
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
