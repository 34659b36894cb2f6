// Checks that a key for PLONK or FFLONK is consistent, and that it belongs to its circuit.
#include <algorithm>

#include <fmt/format.h>

#include "prover/circom/formats/generic/r1cs_header.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/math/ntt/domain.h"
#include "prover/systems/plonkish/fixed_values.h"
#include "prover/systems/plonkish/json.h"
#include "prover/systems/plonkish/system.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {
namespace {

using Evict = std::function<void(base::ByteView)>;

// Each polynomial's values must match its coefficients. One random combination checks all.
base::Status check_extensions(const Key& key, const Evict& evict, const Job& job) {
  const math::Domain extended(key.table().domain_log2 + 2, job.kernels);
  Polynomial coefficients(extended.size()), values(extended.size());
  for (const FixedPolynomial& polynomial : key.fixed) {
    const Fr factor = Fr::random(job.random);
    add_multiple(coefficients, polynomial.coefficients, factor, job.kernels);
    add_multiple(values, polynomial.values, factor, job.kernels);
    evict(polynomial.values.bytes());
  }
  ZKP_CHECK(extended.forward(coefficients.span(), job.stop));
  if (std::ranges::equal(coefficients.span(), values.span())) return {};
  return key.file.error("the values of a polynomial do not fit its coefficients");
}

// Describes the first difference between a key and a circuit, or returns an empty text.
std::string find_difference(const Key& key, FixedValues circuit, const Evict& evict) {
  const Gates& gates = circuit.gates;
  if (key.wire_count != gates.wire_count || key.table().public_count != gates.public_count ||
      key.gate_count() != gates.rows.size() || key.table().size() != circuit.table.size()) {
    return fmt::format("it has {} wires, {} public signals and {} gates, the r1cs {}, {} and {}",
                       key.wire_count, key.table().public_count, key.gate_count(), gates.wire_count,
                       gates.public_count, gates.rows.size());
  }
  if (key.additions.copy() != gates.additions) return "its additions differ";
  for (std::size_t row = 0; row < gates.rows.size(); ++row) {
    const Columns<std::uint32_t> wires = {key.wires[0][row], key.wires[1][row], key.wires[2][row]};
    if (wires != gates.rows[row].wires) return fmt::format("gate {} has other wires", row);
  }
  circuit.table = key.table();  // The key may have its own k1 and k2.
  for (std::uint8_t polynomial = 0; polynomial < kFixedCount; ++polynomial) {
    const Polynomial wanted = circuit.column(Fixed{polynomial});
    const Elements values = key.fixed[polynomial].values;
    for (std::size_t row = 0; row < wanted.size(); ++row) {
      if (values[kExtension * row] != wanted[row]) return fmt::format("gate {} differs", row);
    }
    evict(values.bytes());
  }
  return {};
}

base::Status compare_gates(const Key& key, base::ByteView r1cs, const Dialect& dialect,
                           const Evict& evict) {
  ZKP_TRY(const auto constraints, circom::read_r1cs(r1cs));
  evict(r1cs);
  ZKP_TRY(FixedValues circuit, FixedValues::from_constraints(constraints, dialect));
  const std::string difference = find_difference(key, std::move(circuit), evict);
  if (difference.empty()) return {};
  return key.file.error("the key was not made for this constraint system: " + difference + ". " +
                            circom::kOtherCompilation,
                        base::Reason::mismatch);
}

// Returns a proof's peak memory. It includes the mapped key, which the system can evict if it must.
std::uint64_t predicted_proof_bytes(const Key& key, const Dialect& dialect) {
  constexpr std::uint64_t kProgram = 15 << 20, kThread = 3 << 19;
  constexpr std::uint64_t kUsualMaxThreads = 16;
  const std::uint64_t elements = key.wire_count + dialect.peak_elements * key.table().size();
  const std::uint64_t g1_buffers =
      math::msm_buffer_bytes(key.powers.size()) / 3;  // The rest is for G2.
  return kProgram + key.used_bytes() + elements * sizeof(Fr) +
         math::msm_memory_bytes<math::G1Params>(key.powers.size()) +
         kUsualMaxThreads * (kThread + g1_buffers);
}

}  // namespace

base::Status System::check_made_for(base::ByteView r1cs, base::ByteView zkey,
                                    const Job& /*job*/) const {
  ZKP_TRY(const Key key, Key::parse(zkey, dialect_));
  return compare_gates(key, r1cs, dialect_, [](base::ByteView) {});
}

base::Result<KeyFacts> System::check_key(const KeyFiles& files, const Job& job) const {
  const Evict evict = files.evict ? files.evict : [](base::ByteView) {};
  ZKP_TRY(const Key key, Key::parse(files.key, dialect_));
  ZKP_CHECK(key.check_elements(dialect_, evict));
  const std::uint64_t constraint_count =
      key.gate_count() - key.additions.size() - key.table().public_count;
  if (files.constraints) ZKP_CHECK(compare_gates(key, *files.constraints, dialect_, evict));
  ZKP_CHECK(check_extensions(key, evict, job));
  ZKP_TRY(const bool are_powers, are_powers_of_tau(key.srs(), job));
  if (!are_powers) return key.file.error("its points are not the powers of the tau of X_2");
  ZKP_TRY(const auto commitments, circuit_commitments(key.coefficients(), key.srs(), job));
  evict(files.key);
  if (commitments != key.verifying.commitments) {
    return key.file.error("the commitments in its header do not fit its polynomials");
  }
  return KeyFacts{.verification_key_json = write_verification_key_json(key.verifying, dialect_),
                  .wire_count = key.wire_count,
                  .public_count = key.table().public_count,
                  .constraint_count = constraint_count,
                  .proof_memory_bytes = predicted_proof_bytes(key, dialect_)};
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
