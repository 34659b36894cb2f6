#include "prover/tools/trusted_setup/powers_chain.h"

#include <fmt/format.h>

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;

// One of a contribution's secrets: tau, alpha or beta.
struct PowersSecret {
  const char* name;
  std::uint8_t number;
  const KnowledgeProof& proof;
  G1Affine g1_before, g1_after;
};

base::Status check_secret(const PowersSecret& secret, const TranscriptHash& challenge,
                          const std::string& who) {
  const Multiplication<G2Affine> proof_g2 = {proof_base(secret.number, challenge, secret.proof.g1),
                                             secret.proof.g2};
  if (!same_ratio(secret.proof.g1, proof_g2)) {
    return invalid_powers(
        fmt::format("{}: the proof of knowledge of {} is wrong", who, secret.name));
  }
  if (!same_ratio({secret.g1_before, secret.g1_after}, proof_g2)) {
    return invalid_powers(fmt::format("{}: {} in G1 was not multiplied by the secret of the proof",
                                      who, secret.name));
  }
  return {};
}

base::Status check_g2(const Multiplication<G2Affine>& g2, const KnowledgeProof& proof,
                      const char* name, const std::string& who) {
  if (same_ratio(proof.g1, g2)) return {};
  return invalid_powers(
      fmt::format("{}: {} in G2 was not multiplied by the secret of the proof", who, name));
}

base::Status check_beacon(const PowersContribution& contribution, const TranscriptHash& challenge,
                          const std::string& who, const Job& job) {
  ZKP_TRY(math::ChaCha generator,
          generator_of(*contribution.parameters.beacon, job.stop, job.progress));
  if (uncompressed_proofs(draw_key(generator, challenge).proofs) !=
      uncompressed_proofs(contribution.proofs)) {
    return invalid_powers(who + ": its proofs do not match its beacon");
  }
  return {};
}

}  // namespace

Error invalid_powers(std::string_view message) {
  return fault_in(base::Subject::ptau, base::Reason::invalid_ceremony, message,
                  ErrorCode::failed_precondition);
}

base::Status verify_powers_contribution(const PowersContribution& now,
                                        const PowersContribution& before, const std::string& who,
                                        const Job& job) {
  const TranscriptHash& challenge = before.next_challenge;
  const auto& [tau, alpha, beta] = now.proofs;
  if (now.parameters.beacon) ZKP_CHECK(check_beacon(now, challenge, who, job));
  ZKP_CHECK(check_secret({"tau", kTau, tau, before.tau_g1, now.tau_g1}, challenge, who));
  ZKP_CHECK(check_secret({"alpha", kAlpha, alpha, before.alpha_g1, now.alpha_g1}, challenge, who));
  ZKP_CHECK(check_secret({"beta", kBeta, beta, before.beta_g1, now.beta_g1}, challenge, who));
  ZKP_CHECK(check_g2({before.tau_g2, now.tau_g2}, tau, "tau", who));
  return check_g2({before.beta_g2, now.beta_g2}, beta, "beta", who);
}

base::Status verify_powers_chain(std::span<const PowersContribution> contributions,
                                 std::uint32_t ceremony_power, const Job& job) {
  if (contributions.empty()) {
    return invalid_powers(
        "there is no contribution, so everybody knows the secret of these powers. Add one with "
        "`zkp powersoftau contribute`");
  }
  const PowersContribution start = ceremony_start(ceremony_power);
  const PowersContribution* before = &start;
  for (std::size_t i = 0; i < contributions.size(); ++i) {
    if (job.stop.stop_requested())
      return Error{ErrorCode::cancelled, "the verification was cancelled"};
    ZKP_CHECK(verify_powers_contribution(contributions[i], *before,
                                         fmt::format("contribution {}", i + 1), job));
    before = &contributions[i];
  }
  return {};
}

base::Result<PowersHistory> PowersHistory::read(const circom::PtauLayout& layout, bool is_trusted) {
  if (layout.power != layout.ceremony_power) {
    return invalid_powers(
               fmt::format(
                   "it was truncated from 2^{} to 2^{} powers, so nobody can contribute to it",
                   layout.ceremony_power, layout.power))
        .with(base::Reason::truncated_powers);
  }
  ZKP_TRY(auto contributions, read_powers_contributions(layout, is_trusted ? SIZE_MAX : 0));
  return PowersHistory{layout.power, std::move(contributions)};
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
