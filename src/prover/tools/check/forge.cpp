#include "prover/tools/check/forge.h"

#include "prover/tools/check/analysis/evidence.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

std::optional<circom::Witness> forge(const circom::ConstraintSystem& system,
                                     const circom::Witness& honest, const Forgery& forgery,
                                     const std::stop_token& stop) {
  circom::Witness changed = circom::Witness::copy_of(honest.reveal());
  std::vector<bool> is_fixed(system.wire_count);
  for (Wire wire = 1; wire < system.wire_count; ++wire)
    is_fixed[wire] = is_input_wire(system, wire);
  for (const Wire wire : forgery.free_inputs) is_fixed[wire] = false;
  for (const auto& [wire, value] : forgery.changes) {
    changed.reveal_mutable()[wire] = value;
    is_fixed[wire] = true;
  }
  if (circom::check_satisfied(system, changed).ok()) return changed;

  const NormalCircuit circuit(system, stop);
  Combination fixed;
  for (Wire wire = 1; wire < system.wire_count; ++wire) {
    if (!is_fixed[wire]) continue;
    const Fr value = Fr::from_standard(changed.reveal()[wire]);
    const Term same = circuit.term_of(wire);
    if (same.wire == 0 && same.coefficient != value) return std::nullopt;
    if (same.wire != 0) fixed.push_back({same.wire, value});
  }
  WorkMeter effort(WorkMeter::Clock::time_point::max(), stop);
  const Uniqueness uniqueness = prove_unique(circuit, {}, effort);
  WitnessCollector collector(system, circuit, uniqueness, effort);
  collector.add_witness(honest);
  return collector.find_forgery_with(fixed);
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
