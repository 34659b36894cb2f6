// The rules that find the flaws of a key for PLONK or FFLONK.
#include "prover/circom/formats/ptau_layout.h"
#include "prover/systems/flaws/findings.h"
#include "prover/systems/flaws/guessing.h"
#include "prover/systems/plonkish/json.h"
#include "prover/systems/plonkish/system.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

base::Result<Flaws> System::find_flaws(const KeyEvidence& evidence) const {
  Findings findings(evidence);
  ZKP_CHECK(findings.check_ptau(evidence.ptau, /*needs_alpha_and_beta=*/false));
  if (evidence.zkey.empty() && evidence.verification_key_json.empty() && !evidence.ptau.empty())
    return std::move(findings).take();
  VerifierKey key;
  base::UnalignedSpan<G1Affine> powers;
  bool leaks = false;
  if (evidence.zkey.empty()) {
    ZKP_TRY(key, read_verification_key_json(evidence.verification_key_json, dialect_));
  } else {
    ZKP_TRY(const auto whole, Key::parse(evidence.zkey, dialect_));
    key = whole.verifying;
    powers = whole.powers;
    leaks = whole.reveals_witness(dialect_);
  }
  if (powers.size() == 0 && !evidence.ptau.empty()) {
    ZKP_TRY(const auto layout, circom::PtauLayout::parse_powers(evidence.ptau));
    powers = base::UnalignedSpan<G1Affine>::from_bytes(layout.tau_g1);
  }
  findings.guess_secret(Phase::powers_of_tau, "tau", key.tau);
  findings.check_powers(powers);
  const std::size_t rows = key.table.size();
  if (rows < powers.size() && is_twelfth_root_of_unity(powers[rows])) {
    findings.add_root_of_unity();
  }
  if (findings.is_thorough() &&
      find_root_of_unity(key.tau, math::g2_generator(), key.table.domain_log2 + 2)) {
    findings.add_root_of_unity();
  }
  const bool is_cancelled = has_unit_tau(key) || cancels_blinding(powers, key.table, dialect_);
  if (leaks || (is_cancelled && !shows_only_public_signal(key))) {
    findings.add(
        {Flaw::Kind::leak,
         "tau cancels the blinding, so proofs do not hide the witness. zkp makes none with "
         "this key"});
  }
  return std::move(findings).take();
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
