// The functions of verify_key.h that check the chain of contributions.
#include <fmt/format.h>

#include "prover/tools/trusted_setup/groth16/verify_key.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;

// Recomputes the key pair of a beacon contribution.
base::Status check_beacon(const KeyContribution& contribution, const std::string& who,
                          const std::stop_token& stop, const Progress& progress) {
  ZKP_TRY(math::ChaCha generator, generator_of(*contribution.parameters.beacon, stop, progress));
  const math::Fr secret = generator.draw_scalar();
  const G1Affine from = generator.draw_g1();
  if (contribution.proof_g1.from != from ||
      contribution.proof_g1.to != (math::G1::from_affine(from) * secret).to_affine()) {
    return invalid_key(who + ": its points do not match its beacon");
  }
  return {};
}

base::Status check_contribution(const KeyContribution& contribution, const G1Affine& delta_before,
                                const KeyTranscript& transcript, const std::string& who,
                                const std::stop_token& stop, const Progress& progress) {
  if (transcript.next(contribution.proof_g1) != contribution.transcript) {
    return invalid_key(who + ": its transcript does not match the previous contributions");
  }
  const Multiplication<G2Affine> proof_g2 = {hash_to_g2(contribution.transcript),
                                             contribution.proof_g2};
  if (!same_ratio(contribution.proof_g1, proof_g2)) {
    return invalid_key(who + ": the proof of knowledge is wrong");
  }
  if (!same_ratio({delta_before, contribution.delta_after}, proof_g2)) {
    return invalid_key(who + ": delta was not multiplied by the secret of the proof");
  }
  if (contribution.parameters.beacon) return check_beacon(contribution, who, stop, progress);
  return {};
}

}  // namespace

base::Status verify_chain(const KeyContributions& contributions, std::size_t first,
                          const Delta& delta, const std::stop_token& stop,
                          const Progress& progress) {
  KeyTranscript transcript(contributions.circuit_hash);
  G1Affine last = math::g1_generator();
  for (std::size_t i = 0; i < contributions.list.size(); ++i) {
    if (stop.stop_requested()) return Error{ErrorCode::cancelled, "the verification was cancelled"};
    const KeyContribution& contribution = contributions.list[i];
    if (i >= first) {
      ZKP_CHECK(check_contribution(contribution, last, transcript,
                                   fmt::format("contribution {}", i + 1), stop, progress));
    }
    transcript.add(contribution);
    last = contribution.delta_after;
  }
  if (delta.g1 != last) return invalid_key("delta1 does not match the last contribution");
  if (!same_ratio({math::g1_generator(), delta.g1}, {math::g2_generator(), delta.g2})) {
    return invalid_key("delta2 is not the same multiple of its generator as delta1");
  }
  return {};
}

base::Result<KeyContributions> verify_contributions(base::ByteView zkey, std::stop_token stop,
                                                    const Progress& progress) {
  ZKP_TRY(const systems::groth16::ZkeyLayout layout, systems::groth16::ZkeyLayout::parse(zkey));
  ZKP_TRY(KeyContributions contributions, read_key_contributions(layout));
  if (contributions.list.empty()) {
    return invalid_key("there is no contribution, so anyone can forge proofs with this key");
  }
  ZKP_TRY(const Delta delta, read_delta(layout));
  ZKP_CHECK(verify_chain(contributions, 0, delta, stop, progress));
  return contributions;
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
