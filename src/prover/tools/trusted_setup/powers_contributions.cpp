#include "prover/tools/trusted_setup/powers_contributions.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/hex.h"
#include "prover/circom/formats/points.h"
#include "prover/math/curves/curve_constants.h"
#include "prover/math/points/complete_point.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using circom::PointChecks;

constexpr std::size_t kTranscriptBytes = sizeof(TranscriptHash);
constexpr std::size_t kPowersFixedBytes = kUnnamedPowersContributionBytes - kEmptyParametersBytes;

// Reads the points of one contribution.
class PointReader {
 public:
  PointReader(const circom::Container& file, base::ByteView& bytes, PointChecks checks,
              const std::string& who)
      : file_(file), bytes_(bytes), checks_(checks), who_(who) {}

  base::Status take(G1Affine& point, const char* name) { return take_any(point, name); }
  base::Status take(G2Affine& point, const char* name) { return take_any(point, name); }
  base::Status take_proofs(KnowledgeProofs& proofs) {
    for (KnowledgeProof& proof : proofs) {
      ZKP_CHECK(take(proof.g1.from, "a proof's point s"));
      ZKP_CHECK(take(proof.g1.to, "a proof's point x s"));
    }
    for (KnowledgeProof& proof : proofs) ZKP_CHECK(take(proof.g2, "a proof's point of G2"));
    return {};
  }

 private:
  template <class Point>
  base::Status take_any(Point& point, const char* name) {
    ZKP_TRY(point, circom::take_point<Point>(file_, bytes_, checks_, who_ + ": " + name));
    return {};
  }

  const circom::Container& file_;
  base::ByteView& bytes_;
  const PointChecks checks_;
  const std::string& who_;
};

void append_powers_contribution(base::Bytes& out, const PowersContribution& contribution) {
  const auto append = [&out](base::ByteView bytes) {
    out.insert(out.end(), bytes.begin(), bytes.end());
  };
  const auto append_points = [&](const auto&... points) {
    (append(circom::bytes_of(std::span(&points, 1))), ...);
  };
  append_points(contribution.tau_g1, contribution.tau_g2, contribution.alpha_g1,
                contribution.beta_g1, contribution.beta_g2);
  for (const KnowledgeProof& proof : contribution.proofs) append_points(proof.g1.from, proof.g1.to);
  for (const KnowledgeProof& proof : contribution.proofs) append_points(proof.g2);
  append(contribution.before_proofs);
  out.resize(out.size() + kPartialHashBytes - kSavedHashBytes);
  append(contribution.next_challenge);
  append_parameters(out, contribution.parameters);
}

base::Result<PowersContribution> take_powers_contribution(const circom::Container& file,
                                                          base::ByteView& bytes, PointChecks checks,
                                                          std::size_t number) {
  const std::string who = fmt::format("section 7: contribution {}", number);
  if (bytes.size() < kPowersFixedBytes) return file.error(fmt::format("{} is truncated", who));
  PowersContribution contribution;
  PointReader points(file, bytes, checks, who);
  ZKP_CHECK(points.take(contribution.tau_g1, "tau in G1"));
  ZKP_CHECK(points.take(contribution.tau_g2, "tau in G2"));
  ZKP_CHECK(points.take(contribution.alpha_g1, "alpha in G1"));
  ZKP_CHECK(points.take(contribution.beta_g1, "beta in G1"));
  ZKP_CHECK(points.take(contribution.beta_g2, "beta in G2"));
  ZKP_CHECK(points.take_proofs(contribution.proofs));
  const auto saved = bytes.first<kSavedHashBytes>();
  if (!is_saved_hash(saved)) return file.error(fmt::format("{} has an invalid saved hash", who));
  std::ranges::copy(saved, contribution.before_proofs.begin());
  contribution.response = resume_hash(saved, uncompressed_proofs(contribution.proofs));
  bytes = bytes.subspan(kPartialHashBytes);
  std::copy_n(bytes.begin(), kTranscriptBytes, contribution.next_challenge.begin());
  bytes = bytes.subspan(kTranscriptBytes);
  ZKP_TRY(contribution.parameters, take_parameters(file, bytes, who));
  return contribution;
}

}  // namespace

base::Result<std::vector<PowersContribution>> read_powers_contributions(
    const circom::PtauLayout& layout, std::size_t trusted_count) {
  base::ByteView bytes = layout.contributions;
  if (bytes.size() < 4) {
    return layout.file.error(fmt::format("section 7 has {} bytes, want at least 4", bytes.size()));
  }
  const auto count = base::load_le<std::uint32_t>(bytes.data());
  bytes = bytes.subspan(4);
  std::vector<PowersContribution> contributions;
  for (std::uint32_t i = 0; i < count; ++i) {
    const PointChecks checks = i < trusted_count ? PointChecks::none : PointChecks::subgroup;
    ZKP_TRY(PowersContribution contribution,
            take_powers_contribution(layout.file, bytes, checks, i + 1));
    contributions.push_back(std::move(contribution));
  }
  if (!bytes.empty()) {
    return layout.file.error(
        fmt::format("section 7 has {} bytes after its last contribution", bytes.size()));
  }
  return contributions;
}

base::Bytes write_powers_contributions(std::span<const PowersContribution> contributions) {
  base::Bytes bytes(4);
  base::store_le(bytes.data(), static_cast<std::uint32_t>(contributions.size()));
  for (const PowersContribution& contribution : contributions) {
    append_powers_contribution(bytes, contribution);
  }
  return bytes;
}

PowersContribution ceremony_start(std::uint32_t ceremony_power) {
  PowersContribution start;
  start.tau_g1 = start.alpha_g1 = start.beta_g1 = math::g1_generator();
  start.tau_g2 = start.beta_g2 = math::g2_generator();
  start.response = Transcript().finish();
  start.next_challenge = first_challenge(ceremony_power);
  return start;
}

base::Bytes uncompressed_proofs(const KnowledgeProofs& proofs) {
  base::Bytes bytes;
  for (const KnowledgeProof& proof : proofs) {
    append_uncompressed(bytes, proof.g1.from);
    append_uncompressed(bytes, proof.g1.to);
  }
  for (const KnowledgeProof& proof : proofs) append_uncompressed(bytes, proof.g2);
  return bytes;
}

// The generator first yields all three secrets, then a point s for each.
ContributorKey draw_key(math::ChaCha& generator, const TranscriptHash& challenge) {
  ContributorKey key;
  for (math::Fr& secret : key.secrets.reveal_mutable()) secret = generator.draw_scalar();
  for (const std::uint8_t what : {kTau, kAlpha, kBeta}) {
    const math::Fr& secret = key.secrets.reveal()[what];
    KnowledgeProof& proof = key.proofs[what];
    proof.g1.from = generator.draw_g1();
    proof.g1.to = math::published_multiple(proof.g1.from, secret);
    proof.g2 = math::published_multiple(proof_base(what, challenge, proof.g1), secret);
  }
  return key;
}

G2Affine proof_base(std::uint8_t what, const TranscriptHash& challenge,
                    const Multiplication<G1Affine>& g1) {
  Transcript transcript;
  transcript.add({&what, 1});
  transcript.add(challenge);
  transcript.add_point(g1.from);
  transcript.add_point(g1.to);
  return math::ChaCha(transcript.finish()).draw_g2();
}

TranscriptHash first_challenge(std::uint32_t power) {
  using math::curve_constants::kFirstChallenges;
  static_assert(std::size(kFirstChallenges) == kMaxPower);
  ZKP_ASSERT(power >= 1 && power <= kMaxPower);
  TranscriptHash hash{};
  std::ranges::copy(base::from_hex(kFirstChallenges[power - 1]).value(), hash.begin());
  return hash;
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
