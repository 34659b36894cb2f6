#pragma once

#include <span>

#include "base/function_ref.h"
#include "prover/circom/formats/generic/foreign_file.h"
#include "prover/circom/formats/generic/r1cs_header.h"
#include "prover/engine/curve.h"
#include "prover/tools/audit_report.h"
#include "prover/tools/circuit_report.h"
#include "prover/tools/key_setup.h"
#include "prover/tools/powers_of_tau.h"
#include "prover/tools/witness_tools.h"

namespace zkp::prover::tools {

struct R1csInfo : circom::R1csHeader {
  // The state of section 3, which maps wires to signals. circom 2.0.0 wrote 4-byte labels.
  enum class Labels : std::uint8_t { usual, missing, four_bytes_each };
  Labels labels;
  std::string other_prime = {};  // The prime in decimal, if it is not that of the curve.
};

// What the commands need of a curve beyond proofs: setups, ceremonies, audits and exports. It is
// separate from Curve and ProofSystem, because a virtual table links every function in it, and
// neither libzkp nor the browser's prover may carry these. It has no state, and is thread-safe.
// Each function fails with invalid_argument for a malformed file, or with an error of `out`.
class CurveTools {
 public:
  virtual ~CurveTools() = default;

  [[nodiscard]] virtual const engine::Curve& curve() const = 0;
  [[nodiscard]] virtual const trusted_setup::PowersOfTau& powers_of_tau() const = 0;
  [[nodiscard]] virtual const WitnessTools& witnesses() const = 0;
  // REQUIRES: `system` is one of curve().proof_systems().
  [[nodiscard]] virtual const KeySetup& key_setup(const systems::ProofSystem& system) const = 0;

  // Checks whether the files of a circuit are safe to ship. See audit::audit().
  virtual base::Result<audit::Report> audit(const audit::AuditedFiles& files,
                                            audit::AuditOptions options, const Job& job) const = 0;
  // Looks for faults in a circuit. See check::check_circuit().
  virtual base::Result<check::CircuitReport> check_circuit(const check::CheckedCircuit& files,
                                                           const Job& job) const = 0;
  virtual base::Result<std::string> find_unused_outputs(base::ByteView mapped_r1cs) const = 0;

  // These are the functions of the same names in systems/groth16/formats.
  [[nodiscard]] virtual std::optional<circom::ForeignFile> read_foreign_file(
      base::ByteView file) const = 0;
  [[nodiscard]] virtual std::optional<std::string> read_bare_signals(base::ByteView file) const = 0;
  virtual base::Result<base::Bytes> import_arkworks_key(base::ByteView key,
                                                        std::optional<base::ByteView> r1cs,
                                                        const Job& job) const = 0;
  virtual base::Result<base::Bytes> write_compact_key(base::ByteView zkey) const = 0;

  // Checks the header of an .r1cs and the sizes of its sections. With `is_for_proofs`, it refuses
  // other primes, and custom gates, with which the constraints prove less than the circuit states.
  virtual base::Result<R1csInfo> read_r1cs_info(base::ByteView r1cs, bool is_for_proofs) const = 0;
  // Reads all constraints, and returns whether the header counts one wire too few.
  virtual base::Result<bool> check_r1cs(base::ByteView r1cs) const = 0;
  // Calls `visit` with the wires of each constraint other than wire 0, and with whether it is linear.
  using VisitConstraint = base::FunctionRef<void(std::span<const std::uint32_t>, bool)>;
  virtual base::Status for_each_constraint(base::ByteView r1cs, VisitConstraint visit) const = 0;
  // Writes the same text as `snarkjs r1cs export json`.
  virtual base::Status export_r1cs_json(base::ByteView r1cs, const base::Append& out) const = 0;
  // Writes the same text as `snarkjs r1cs print`. REQUIRES: `names` has an entry for each wire.
  virtual base::Status print_r1cs(base::ByteView r1cs, std::span<const std::string> names,
                                  const base::Append& out) const = 0;
};

}  // namespace zkp::prover::tools
