#include "prover/tools/setups/key_setups.h"

#include <bit>

#include "prover/circom/formats/ptau_layout.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/systems/fflonk/fflonk.h"
#include "prover/systems/plonk/plonk.h"
#include "prover/systems/plonkish/fixed_values.h"
#include "prover/systems/plonkish/json.h"
#include "prover/tools/trusted_setup/groth16/key_setup.h"

namespace zkp::prover::tools::inline ZKP_CURVE {
namespace {

// The setup of PLONK or FFLONK. It is outside their folder, so that libzkp does not link it.
class PlonkishSetup final : public KeySetup {
 public:
  explicit PlonkishSetup(const systems::plonkish::System& system) : system_(system) {}

  [[nodiscard]] const systems::ProofSystem& proof_system() const override { return system_; }
  [[nodiscard]] std::uint32_t section_count() const override {
    return system_.dialect().section_count;
  }
  base::Status check_spare_sections(base::ByteView zkey, const Job& job) const override {
    return system_.check_spare_sections(zkey, job);
  }

  base::Result<SetupResult> write_key(const SetupFiles& files, std::uint64_t /*memory_bytes*/,
                                      const base::Append& out, const Job& job) const override {
    ZKP_TRY(const auto constraints, circom::read_r1cs(files.r1cs));
    if (files.evict) files.evict(files.r1cs);
    ZKP_TRY(auto result, system_.setup(constraints, files.ptau, job, out));
    return SetupResult{result.gate_count, result.row_count,
                       std::move(result.verification_key_json)};
  }

  // A ceremony of 2^p has 2^(p + 1) - 1 powers.
  base::Result<PowersDemand> demand_of(base::ByteView r1cs) const override {
    ZKP_TRY(const auto constraints, circom::read_r1cs(r1cs));
    ZKP_TRY(const auto circuit,
            systems::plonkish::FixedValues::from_constraints(constraints, system_.dialect()));
    const std::size_t count = system_.dialect().power_count(circuit.table.size());
    return PowersDemand{circuit.gates.rows.size(),
                        static_cast<std::uint32_t>(std::bit_width(count) - 1)};
  }

  base::Result<bool> is_derived_from(std::string_view verification_key_json,
                                     base::ByteView ptau) const override {
    ZKP_TRY(const auto layout, circom::PtauLayout::parse_powers(ptau));
    ZKP_TRY(const auto key, systems::plonkish::read_verification_key_json(verification_key_json,
                                                                          system_.dialect()));
    const auto powers = base::UnalignedSpan<math::G2Affine>::from_bytes(layout.tau_g2);
    return powers.size() > 1 && powers[1] == key.tau;
  }

  // Each public signal has one of the first gates for itself, which does not count as a use.
  base::Result<WireUses> wire_uses(base::ByteView zkey) const override {
    ZKP_TRY(const auto key, systems::plonkish::Key::parse(zkey, system_.dialect()));
    WireUses uses{std::vector<bool>(key.table().public_count + 1), key.wire_count};
    for (const auto& column : key.wires) {
      for (std::size_t row = key.table().public_count; row < column.size(); ++row)
        uses.add(column[row]);
    }
    return uses;
  }

 private:
  const systems::plonkish::System& system_;
};

}  // namespace

const KeySetup& key_setup_of(const systems::ProofSystem& system) {
  // The setups are never destroyed, because other threads may outlive main().
  static const std::array<const KeySetup*, 3> kAll = {
      &trusted_setup::key_setup(), new PlonkishSetup(systems::plonk::proof_system()),
      new PlonkishSetup(systems::fflonk::proof_system())};
  for (const KeySetup* setup : kAll) {
    if (&setup->proof_system() == &system) return *setup;
  }
  ZKP_ASSERT(false);
}

}  // namespace zkp::prover::tools::inline ZKP_CURVE
