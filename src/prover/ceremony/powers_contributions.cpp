#include "prover/ceremony/powers_contributions.h"

#include <fmt/format.h>

#include "prover/ceremony/resumed_hash.h"
#include "prover/formats/points.h"

namespace zkp::prover::ceremony {
namespace {

using formats::PointChecks;

constexpr std::size_t kTranscriptBytes = sizeof(TranscriptHash);
constexpr std::size_t kProofsBytes = 6 * sizeof(G1Affine) + 3 * sizeof(G2Affine);
// The saved hash uses 208 bytes. snarkjs reserves 8 more.
constexpr std::size_t kPartialHashBytes = 216;
constexpr std::size_t kPowersFixedBytes = 3 * sizeof(G1Affine) + 2 * sizeof(G2Affine) +
                                          kProofsBytes + kPartialHashBytes + kTranscriptBytes;

// Reads the points of one contribution.
class PointReader {
 public:
  PointReader(const formats::Container& file, base::ByteView& bytes, const std::string& who)
      : file_(file), bytes_(bytes), who_(who) {}

  base::Status take(G1Affine& point, const char* name) { return take_any(point, name); }
  base::Status take(G2Affine& point, const char* name) { return take_any(point, name); }
  base::Status take_proofs(PowersContribution& contribution) {
    KnowledgeProof* const proofs[] = {&contribution.tau, &contribution.alpha, &contribution.beta};
    for (KnowledgeProof* proof : proofs) {
      ZKP_CHECK(take(proof->g1.from, "a proof's point s"));
      ZKP_CHECK(take(proof->g1.to, "a proof's point x s"));
    }
    for (KnowledgeProof* proof : proofs) ZKP_CHECK(take(proof->g2, "a proof's point of G2"));
    return {};
  }

 private:
  template <class Point>
  base::Status take_any(Point& point, const char* name) {
    ZKP_TRY(point,
            formats::take_point<Point>(file_, bytes_, PointChecks::subgroup, who_ + ": " + name));
    return {};
  }

  const formats::Container& file_;
  base::ByteView& bytes_;
  const std::string& who_;
};

// The proofs in the order in which they are hashed: points of G1, then of G2.
base::Bytes hashed_proofs(const PowersContribution& contribution) {
  const KnowledgeProof* const proofs[] = {&contribution.tau, &contribution.alpha,
                                          &contribution.beta};
  base::Bytes bytes;
  for (const KnowledgeProof* proof : proofs) {
    append_uncompressed(bytes, proof->g1.from);
    append_uncompressed(bytes, proof->g1.to);
  }
  for (const KnowledgeProof* proof : proofs) append_uncompressed(bytes, proof->g2);
  return bytes;
}

base::Result<PowersContribution> take_powers_contribution(const formats::Container& file,
                                                          base::ByteView& bytes,
                                                          std::size_t number) {
  const std::string who = fmt::format("section 7: contribution {}", number);
  if (bytes.size() < kPowersFixedBytes) return file.error(fmt::format("{} is truncated", who));
  PowersContribution contribution;
  PointReader points(file, bytes, who);
  ZKP_CHECK(points.take(contribution.tau_g1, "tau in G1"));
  ZKP_CHECK(points.take(contribution.tau_g2, "tau in G2"));
  ZKP_CHECK(points.take(contribution.alpha_g1, "alpha in G1"));
  ZKP_CHECK(points.take(contribution.beta_g1, "beta in G1"));
  ZKP_CHECK(points.take(contribution.beta_g2, "beta in G2"));
  ZKP_CHECK(points.take_proofs(contribution));
  const auto saved = bytes.first<kSavedHashBytes>();
  if (!is_saved_hash(saved)) return file.error(fmt::format("{} has an invalid saved hash", who));
  contribution.response = resume_hash(saved, hashed_proofs(contribution));
  bytes = bytes.subspan(kPartialHashBytes);
  std::copy_n(bytes.begin(), kTranscriptBytes, contribution.next_challenge.begin());
  bytes = bytes.subspan(kTranscriptBytes);
  ZKP_TRY(contribution.parameters, take_parameters(file, bytes, who));
  return contribution;
}

}  // namespace

base::Result<std::vector<PowersContribution>> read_powers_contributions(
    const formats::PtauLayout& layout) {
  base::ByteView bytes = layout.contributions;
  if (bytes.size() < 4) {
    return layout.file.error(fmt::format("section 7 has {} bytes, want at least 4", bytes.size()));
  }
  const auto count = base::load_le<std::uint32_t>(bytes.data());
  bytes = bytes.subspan(4);
  std::vector<PowersContribution> contributions;
  for (std::uint32_t i = 0; i < count; ++i) {
    ZKP_TRY(PowersContribution contribution, take_powers_contribution(layout.file, bytes, i + 1));
    contributions.push_back(std::move(contribution));
  }
  if (!bytes.empty()) {
    return layout.file.error(
        fmt::format("section 7 has {} bytes after its last contribution", bytes.size()));
  }
  return contributions;
}

G2Affine proof_base(std::uint8_t what, const TranscriptHash& challenge,
                    const Multiplication<G1Affine>& g1) {
  Transcript transcript;
  transcript.add({&what, 1});
  transcript.add(challenge);
  transcript.add_point(g1.from);
  transcript.add_point(g1.to);
  return ChaCha(transcript.finish()).draw_g2();
}

}  // namespace zkp::prover::ceremony
