#include "prover/tools/trusted_setup/groth16/delta.h"

#include <cstring>

#include "prover/math/field/constant_time_inverse.h"
#include "prover/math/points/complete_point.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using base::ByteView;
using circom::PointChecks;
using math::Fr;

KeyContribution make_contribution(const KeyContributions& past, const Delta& delta,
                                  math::ChaCha& generator, const Fr& secret,
                                  const ContributionInfo& parameters) {
  const KeyTranscript transcript(past);
  KeyContribution entry;
  entry.delta_after = math::published_multiple(delta.g1, secret);
  entry.proof_g1.from = generator.draw_g1();
  entry.proof_g1.to = math::published_multiple(entry.proof_g1.from, secret);
  entry.transcript = transcript.next(entry.proof_g1);
  entry.proof_g2 = math::published_multiple(hash_to_g2(entry.transcript), secret);
  entry.parameters = parameters;
  return entry;
}

}  // namespace

base::Result<Delta> take_delta(const circom::Container& file, ByteView& bytes) {
  Delta delta;
  ZKP_TRY(delta.g1, circom::take_point<G1Affine>(file, bytes, PointChecks::subgroup, "delta1"));
  ZKP_TRY(delta.g2, circom::take_point<G2Affine>(file, bytes, PointChecks::subgroup, "delta2"));
  return delta;
}

// Delta is at the end of the header.
base::Result<Delta> read_delta(const systems::groth16::ZkeyLayout& layout) {
  ByteView rest = layout.header_points.last(sizeof(G1Affine) + sizeof(G2Affine));
  return take_delta(layout.file, rest);
}

base::Status check_delta(const Delta& delta, const KeyContributions& past) {
  const G1Affine& want = past.list.empty() ? math::g1_generator() : past.list.back().delta_after;
  if (delta.g1 == want) return {};
  if (!past.list.empty()) return invalid_key("delta does not match the last contribution");
  return invalid_key(
      "delta is not the generator, but there is no contribution: this is a development key, or "
      "damaged, or imported from arkworks. A ceremony starts from the key that `zkp groth16 setup` "
      "makes from powers of tau");
}

base::Result<DeltaChange> change_delta(const Delta& delta, const KeyContributions& past,
                                       math::ChaCha& generator,
                                       const ContributionInfo& parameters) {
  ZKP_CHECK(check_delta(delta, past));
  const base::Secret<Fr> secret(generator.draw_scalar());
  const KeyContribution entry =
      make_contribution(past, delta, generator, secret.reveal(), parameters);
  return DeltaChange{
      .contribution = entry,
      .after = {entry.delta_after, math::published_multiple(delta.g2, secret.reveal())},
      .inverse = base::Secret<Fr>(math::constant_time_inverse(secret.reveal()))};
}

// Delta is the last pair of points. The numbers come before the points.
base::Bytes header_with(const systems::groth16::ZkeyLayout& layout, const Delta& delta) {
  const ByteView points = layout.header_points;
  base::Bytes header(points.data() - systems::groth16::kZkeyNumbersBytes,
                     points.data() + points.size());
  std::uint8_t* const delta2 = header.data() + header.size() - sizeof(G2Affine);
  std::memcpy(delta2 - sizeof(G1Affine), &delta.g1, sizeof(G1Affine));
  std::memcpy(delta2, &delta.g2, sizeof(G2Affine));
  return header;
}

base::Bytes contributions_with(const systems::groth16::ZkeyLayout& layout,
                               std::span<const KeyContribution> added) {
  base::Bytes section(layout.contributions.begin(), layout.contributions.end());
  base::store_le(&section[sizeof(TranscriptHash)],
                 static_cast<std::uint32_t>(layout.contribution_count() + added.size()));
  for (const KeyContribution& contribution : added) append_key_contribution(section, contribution);
  return section;
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
