#include "prover/safety/flaws.h"

#include <algorithm>
#include <numeric>

#include <fmt/format.h>

#include "prover/engine/systems.h"
#include "prover/engine/universal.h"
#include "prover/formats/ptau_layout.h"
#include "prover/safety/findings.h"
#include "prover/safety/guessing.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey_layout.h"
#include "prover/systems/plonkish/json.h"

namespace zkp::prover::safety {
namespace {

using base::UnalignedSpan;
using curve::G1Affine;
using curve::G2Affine;
using formats::PointChecks;
using Kind = Flaw::Kind;

// The verifier sees the public signals only in the sum of their points.
void judge_signal_points(std::span<const G1Affine> ic, Findings& findings) {
  const auto unbound = [&](const std::string& cause) {
    findings.add({Kind::unbound_signal,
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

// Whoever can merge two pairings of e(A, B) = e(alpha, beta) e(IC, gamma) e(C, delta) can solve it for any IC.
void judge_groth16_points(const groth16::VerifyingKey& key, Findings& findings) {
  findings.guess_secret(Phase::powers_of_tau, "alpha", key.alpha1);
  findings.guess_secret(Phase::powers_of_tau, "beta", key.beta2);
  findings.guess_secret(Phase::key, "delta", key.delta2);
  findings.guess_ratio(Phase::key, "gamma and delta", key.gamma2, key.delta2);
  if (key.gamma2.is_infinity()) {
    findings.add({Kind::unbound_signal,
                  "gamma is infinity, so anyone can forge proofs. Make the key again with `zkp "
                  "groth16 setup`"});
  }
  if (findings.is_known(Phase::powers_of_tau)) return;
  findings.guess_ratio(Phase::key, "beta and delta", key.beta2, key.delta2);
  if (key.gamma2 != curve::g2_generator()) {
    findings.guess_ratio(Phase::powers_of_tau, "beta and gamma", key.beta2, key.gamma2);
  }
  judge_signal_points(key.ic, findings);
}

base::Status judge_groth16_key(const groth16::VerifyingKey& key, base::ByteView contributions,
                               Findings& findings) {
  if (contributions.empty()) {
    judge_groth16_points(key, findings);
    return {};
  }
  ZKP_TRY(const CeremonyRecord record, read_phase_2_record(contributions));
  // Commands accept the first key of a ceremony, so this one must not pass for it.
  if (record.listed_count > 0 && key.delta2.x == curve::g2_generator().x) {
    findings.add_cancelled_contributions();
  }
  judge_groth16_points(key, findings);
  findings.check_record(Phase::key, record);
  return {};
}

base::Status judge_groth16(const Evidence& evidence, Findings& findings) {
  if (evidence.zkey.empty()) {
    ZKP_TRY(const auto key, groth16::read_verification_key_json(evidence.verification_key_json));
    return judge_groth16_key(key, evidence.contributions, findings);
  }
  ZKP_TRY(const auto layout, groth16::ZkeyLayout::parse(evidence.zkey));
  ZKP_TRY(const auto header, layout.read_header(PointChecks::curve));
  ZKP_CHECK(judge_groth16_key(header.verifying, layout.contributions, findings));
  // H has Lagrange polynomials at tau, which are zero at the other points of their domain.
  const auto h = UnalignedSpan<G1Affine>::of_bytes(layout.h);
  if (h[0].is_infinity() || h[h.size() - 1].is_infinity()) findings.add_root_of_unity();
  return {};
}

base::Status judge_plonkish(const Evidence& evidence, const plonkish::Dialect& dialect,
                            Findings& findings) {
  plonkish::VerifyingKey key;
  UnalignedSpan<G1Affine> powers;
  if (evidence.zkey.empty()) {
    ZKP_TRY(key, plonkish::read_verification_key_json(evidence.verification_key_json, dialect));
  } else {
    ZKP_TRY(const auto whole, plonkish::Key::parse(evidence.zkey, dialect));
    key = whole.verifying;
    powers = whole.powers;
  }
  if (powers.size() == 0 && !evidence.ptau.empty()) {
    ZKP_TRY(const auto layout, formats::PtauLayout::parse_powers(evidence.ptau));
    powers = UnalignedSpan<G1Affine>::of_bytes(layout.tau_g1);
  }
  findings.guess_secret(Phase::powers_of_tau, "tau", key.tau);
  findings.check_powers(powers);
  const std::size_t rows = key.table.size();
  if (rows < powers.size() && is_twelfth_root_of_unity(powers[rows])) findings.add_root_of_unity();
  if (findings.is_thorough() &&
      is_root_of_unity(key.tau, curve::g2_generator(), key.table.domain_log + 2)) {
    findings.add_root_of_unity();
  }
  if (plonkish::has_unit_tau(key) || plonkish::cancels_blinding(powers, key.table, dialect)) {
    findings.add({Kind::leak,
                  "tau cancels the blinding, so proofs do not hide the witness. Do not prove with "
                  "real secrets"});
  }
  return {};
}

base::Status judge_powers(base::ByteView ptau, bool needs_alpha_and_beta, Findings& findings) {
  ZKP_TRY(const auto layout, formats::PtauLayout::parse_powers(ptau));
  const auto take = [&]<class Point>(base::ByteView bytes, const char* name,
                                     Point point) -> base::Status {
    ZKP_TRY(point, formats::take_point<Point>(layout.file, bytes, PointChecks::curve, name));
    findings.guess_secret(Phase::powers_of_tau, name, point);
    return {};
  };
  ZKP_CHECK(take(layout.tau_g2.subspan(sizeof(G2Affine)), "tau", G2Affine{}));
  if (needs_alpha_and_beta) {
    ZKP_CHECK(take(layout.alpha_tau_g1, "alpha", G1Affine{}));
    ZKP_CHECK(take(layout.beta_g2, "beta", G2Affine{}));
  }
  findings.check_powers(UnalignedSpan<G1Affine>::of_bytes(layout.tau_g1));
  ZKP_TRY(const CeremonyRecord record, read_phase_1_record(layout.contributions));
  findings.check_record(Phase::powers_of_tau, record);
  return {};
}

const ProofSystem& system_of(const Evidence& evidence) {
  if (!evidence.zkey.empty()) return engine::system_of_key(evidence.zkey);
  for (const ProofSystem* system : engine::proof_systems()) {
    if (system->name() == evidence.system) return *system;
  }
  return engine::system_of_json(evidence.verification_key_json);
}

}  // namespace

base::Result<Flaws> find_flaws(const Evidence& evidence) {
  const bool has_key = !evidence.zkey.empty() || !evidence.verification_key_json.empty();
  const auto* const universal = engine::as_universal(system_of(evidence));
  Findings findings(evidence.is_thorough);
  if (!evidence.ptau.empty()) ZKP_CHECK(judge_powers(evidence.ptau, !universal, findings));
  if (universal != nullptr) {
    ZKP_CHECK(judge_plonkish(evidence, universal->dialect(), findings));
  } else if (has_key || evidence.ptau.empty()) {
    ZKP_CHECK(judge_groth16(evidence, findings));
  }
  return std::move(findings).take();
}

const char* name_of(Kind kind) {
  switch (kind) {
    case Kind::no_phase_1:
      return "no_phase_1";
    case Kind::no_phase_2:
      return "no_phase_2";
    case Kind::only_beacons:
      return "only_beacons";
    case Kind::guessed_secret:
      return "guessed_secret";
    case Kind::unbound_signal:
      return "unbound_signal";
    case Kind::leak:
      return "leak";
    case Kind::development:
      return "development";
  }
  ZKP_ASSERT(false);
}

bool tells_of_flaw(std::string_view text) {
  // By text: the words are part of contracts that users have exported, so they never change.
  return text.find(" can forge proofs") != std::string_view::npos ||
         text.find(" so proofs do not hide ") != std::string_view::npos;
}

Flaw development_flaw() {
  return {Kind::development,
          "this is a development key without a ceremony, so whoever made it can forge proofs. For "
          "production, hold a ceremony",
          Phase::key};
}

Flaws after_contribution(Flaws before, Phase phase, bool is_beacon) {
  const auto is_of_phase = [phase](const Flaw& flaw) { return flaw.repaired_in == phase; };
  Flaws of_phase;
  std::ranges::copy_if(before, std::back_inserter(of_phase), is_of_phase);
  if (is_beacon && public_flaws(of_phase).empty()) return before;
  std::erase_if(before, is_of_phase);
  if (!is_beacon) return before;
  Findings findings(false);
  findings.check_record(phase, {.beacon_count = 1});
  before.push_back(std::move(findings).take().front());
  return before;
}

Flaws public_flaws(Flaws flaws) {
  std::erase_if(flaws, [](const Flaw& flaw) { return flaw.kind == Kind::development; });
  return flaws;
}

std::vector<std::string> texts_of(std::span<const Flaw> flaws) {
  std::vector<std::string> texts;
  std::ranges::transform(flaws, std::back_inserter(texts), &Flaw::text);
  return texts;
}

}  // namespace zkp::prover::safety
