// The rules that find the flaws of a Groth16 key.
#include <algorithm>
#include <numeric>

#include <fmt/format.h>

#include "prover/math/pairing/pairing.h"
#include "prover/systems/flaws/findings.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/formats/zkey_layout.h"
#include "prover/systems/groth16/system/groth16_system.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

// The verifier sees the public signals only in the sum of their points.
void find_unbound_signals(std::span<const G1Affine> ic, Findings& findings) {
  const auto unbound = [&](const std::string& cause) {
    findings.add({Flaw::Kind::unbound_signal,
                  cause + ", so anyone can forge proofs with other public signals. Make the key "
                          "again with `zkp groth16 setup`"});
  };
  if (const auto zero = std::ranges::find_if(ic, &G1Affine::is_infinity); zero != ic.end()) {
    return unbound(fmt::format("IC[{}] is infinity", zero - ic.begin()));
  }
  std::vector<std::size_t> order(ic.size());
  std::iota(order.begin(), order.end(), 0);
  const auto x_of = [&](std::size_t i) { return ic[i].x.limb; };
  std::ranges::sort(order, {}, [&](std::size_t i) { return std::pair(x_of(i), i); });
  if (const auto twin = std::ranges::adjacent_find(order, {}, x_of); twin != order.end()) {
    unbound(fmt::format("IC[{}] and IC[{}] are equal or opposite", twin[0], twin[1]));
  }
}

bool has_same_secret(const G1Affine& first, const math::G2Affine& second) {
  return std::ranges::any_of(std::array{first, -first}, [&](const G1Affine& point) {
    const math::PointPair pairs[] = {{point, math::g2_generator()}, {math::g1_generator(), second}};
    return math::pairing_product(pairs).is_one();
  });
}

// An attacker who can merge two pairings of e(A, B) = e(alpha, beta) e(IC, gamma) e(C, delta) can
// solve the equation for any IC.
void guess_secrets(const VerifyingKey& key, Findings& findings) {
  findings.guess_secret(Phase::powers_of_tau, "alpha", key.alpha1);
  findings.guess_secret(Phase::powers_of_tau, "beta", key.beta2);
  findings.guess_secret(Phase::key, "delta", key.delta2);
  findings.guess_ratio(Phase::key, "gamma and delta", key.gamma2, key.delta2);
  if (key.gamma2.is_infinity()) {
    findings.add({Flaw::Kind::unbound_signal,
                  "gamma is infinity, so anyone can forge proofs. Make the key again with `zkp "
                  "groth16 setup`"});
  }
  if (findings.is_known(Phase::powers_of_tau)) return;
  findings.guess_ratio(Phase::key, "beta and delta", key.beta2, key.delta2);
  if (key.gamma2.x != math::g2_generator().x) {
    findings.guess_ratio(Phase::powers_of_tau, "beta and gamma", key.beta2, key.gamma2);
  }
  find_unbound_signals(key.ic, findings);
}

// Applies the rules that need no .zkey, and returns the record of the ceremony for further ones.
base::Result<CeremonyRecord> inspect_verification_key(const VerifyingKey& key,
                                                      base::ByteView contributions,
                                                      Findings& findings) {
  CeremonyRecord record;
  if (!contributions.empty()) {
    ZKP_TRY(record, read_phase_2_record(contributions));
  }
  // Commands accept the first key of a ceremony, so this key must not be mistaken for a first key.
  if (!record.contributions.empty() && key.delta2.x == math::g2_generator().x) {
    findings.add_cancelled_contributions();
  }
  guess_secrets(key, findings);
  return record;
}

// Ceremonies leave gamma at 1. The development setups of zkp, arkworks and gnark do not.
bool has_gamma_of_ceremony(const VerifyingKey& key) { return key.gamma2 == math::g2_generator(); }

void check_origin_in_arkworks(const VerifyingKey& key, Findings& findings) {
  if (!has_gamma_of_ceremony(key)) return findings.check_record(Phase::key, {});
  if (findings.is_known(Phase::key)) return;
  findings.add(
      {Flaw::Kind::unrecorded,
       "a key of arkworks records no ceremony, and without one its maker can forge proofs. "
       "If it was converted from the .zkey of a ceremony, use that file"});
}

base::Status inspect_key(const KeyEvidence& evidence, Findings& findings) {
  if (evidence.zkey.empty()) {
    ZKP_TRY(const auto key, read_verification_key_json(evidence.verification_key_json));
    ZKP_TRY(const auto record, inspect_verification_key(key, evidence.contributions, findings));
    if (!findings.is_known(Phase::powers_of_tau) && has_same_secret(key.alpha1, key.beta2))
      findings.add_equal_secrets();
    if (has_mark_of_arkworks(evidence.contributions)) {
      check_origin_in_arkworks(key, findings);
    } else if (!evidence.contributions.empty() ||
               (findings.is_empty() && !has_gamma_of_ceremony(key))) {
      findings.check_record(Phase::key, record);
    }
    return {};
  }
  ZKP_TRY(const auto key, open_stored_key(evidence.zkey));
  ZKP_TRY(const auto header, key->read_header());
  ZKP_TRY(const auto record,
          inspect_verification_key(header.verifying, key->contributions, findings));
  findings.guess_ratio(Phase::powers_of_tau, "alpha and beta", header.verifying.alpha1,
                       header.beta1);
  if (key->is_from_arkworks) {
    check_origin_in_arkworks(header.verifying, findings);
  } else {
    findings.check_record_of_key(record, header.delta1, header.beta1);
  }
  // H holds polynomials at tau, which are zero if tau is a point of the domain.
  const std::size_t size = key->point_bytes<G1Affine>();
  for (const base::ByteView end : {key->h.first(size), key->h.last(size)}) {
    const auto point = key->read_points<G1Affine>(end, circom::PointChecks::none, "H");
    if (!point.ok() || !point->front().is_infinity()) continue;
    findings.add_root_of_unity();
    break;
  }
  return {};
}

}  // namespace

base::Result<Flaws> find_key_flaws(const KeyEvidence& evidence) {
  const bool has_key = !evidence.zkey.empty() || !evidence.verification_key_json.empty();
  Findings findings(evidence);
  ZKP_CHECK(findings.check_ptau(evidence.ptau, /*needs_alpha_and_beta=*/true));
  if (has_key || evidence.ptau.empty()) ZKP_CHECK(inspect_key(evidence, findings));
  return std::move(findings).take();
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
