#include "prover/ceremony/powers/next_ptau.h"

#include <algorithm>

#include "base/size.h"
#include "prover/ceremony/powers/exchange.h"
#include "prover/ceremony/powers/ptau_heads.h"
#include "prover/job/progress_meter.h"

namespace zkp::prover::ceremony::powers::inline ZKP_CURVE {

NextPtau::NextPtau(History history, Source source, base::NewFile& out)
    : history_(std::move(history)), source_(source), out_(out) {
  contribution_.before_proofs = continue_hash(begin_hash(), history_.last().next_challenge);
}

base::Status NextPtau::begin() {
  return out_.append(
      file_head({has_points() ? kSectionsOfPowers : kSectionsWithoutPoints, history_.power}));
}

template <class Params>
base::Status NextPtau::add(const PowersSection<Params>& section, std::size_t first,
                           std::span<const curve::AffinePoint<Params>> points,
                           base::ByteView compressed) {
  contribution_.before_proofs = continue_hash(contribution_.before_proofs, compressed);
  for (std::size_t i = 0; i < points.size() && first + i < 2; ++i) {
    keep_start(section.id, first + i, points[i]);
  }
  if (section.id == ptau_section::kBetaTauG1) keep_leftover(first, compressed);
  if (!has_points()) return {};
  if (first == 0) ZKP_CHECK(out_.append(section_head(section.id, section.size_bytes())));
  return out_.append(formats::bytes_of(points));
}

void NextPtau::keep_start(std::uint32_t section, std::size_t index, const G1Affine& point) {
  if (section == ptau_section::kTauG1 && index == 1) contribution_.tau_g1 = point;
  if (section == ptau_section::kAlphaTauG1 && index == 0) contribution_.alpha_g1 = point;
  if (section == ptau_section::kBetaTauG1 && index == 0) contribution_.beta_g1 = point;
}

void NextPtau::keep_start(std::uint32_t section, std::size_t index, const G2Affine& point) {
  if (section == ptau_section::kTauG2 && index == 1) contribution_.tau_g2 = point;
  if (section == ptau_section::kBetaG2) contribution_.beta_g2 = point;
}

// The saved hash uses 96 bytes of its block. The other 32 mean nothing, but snarkjs stores what its
// hash function has left there: the third point of the last chunk in which it hashed section 5.
void NextPtau::keep_leftover(std::size_t first, base::ByteView compressed) {
  // For each Source, the base-2 logarithm of the number of points in one of snarkjs' chunks.
  constexpr std::size_t kChunkLogs[] = {14, 18, 19};
  constexpr std::size_t kPointBytes = encoded_bytes<curve::G1Params>(Form::compressed);
  const std::size_t count = std::size_t{1} << history_.power;
  const std::size_t chunk = std::size_t{1} << kChunkLogs[static_cast<std::size_t>(source_)];
  const std::size_t index = (count - std::min(count, chunk) + 2) % count;
  if (index < first || index >= first + compressed.size() / kPointBytes) return;
  const base::ByteView point = compressed.subspan((index - first) * kPointBytes, kPointBytes);
  leftover_.assign(point.begin(), point.end());
}

// Computes the next challenge. It hashes the response hash first, so the points must be read again.
base::Result<TranscriptHash> NextPtau::hash_points(const Job& job, const Pieces& pieces) const {
  ZKP_TRY(const base::MappedFile written, out_.map());
  const PieceReader reader(written.bytes(), {pieces.max_bytes, true}, job);
  ProgressMeter meter(job.progress, static_cast<double>(powers_bytes(history_.power)));
  Transcript hash;
  hash.add(contribution_.response);
  base::ByteView rest = written.bytes().subspan(file_head({0, 0}).size());
  const auto add_section = [&]<class Params>(const PowersSection<Params>& section) {
    using Point = curve::AffinePoint<Params>;
    const base::ByteView points =
        rest.subspan(section_head(0, 0).size(), base::to_size(section.size_bytes()));
    rest = {points.end(), rest.end()};
    const auto add_piece = [&](base::ByteView piece, std::size_t) {
      hash.add_points<Params>(base::UnalignedSpan<Point>::from_bytes(piece).copy());
      meter.add(static_cast<double>(piece.size()), "next challenge");
      return base::Status();
    };
    return reader.read_items(points, sizeof(Point), reader.piece_points(sizeof(Point)), add_piece);
  };
  ZKP_CHECK(for_each_section(history_.power, add_section));
  return hash.finish();
}

base::Result<PowersContribution> NextPtau::finish(const KnowledgeProofs& proofs,
                                                  const ContributionInfo& parameters,
                                                  const Job& job, const Pieces& pieces) {
  constexpr std::size_t kUsedBytes = 96;
  std::ranges::copy(leftover_, contribution_.before_proofs.begin() + kUsedBytes);
  contribution_.proofs = proofs;
  contribution_.parameters = parameters;
  contribution_.response = resume_hash(contribution_.before_proofs, uncompressed_proofs(proofs));
  contribution_.next_challenge = kUnknownChallenge;
  if (has_points()) {
    ZKP_TRY(contribution_.next_challenge, hash_points(job, pieces));
  }
  history_.contributions.push_back(contribution_);
  const base::Bytes contributions = write_powers_contributions(history_.contributions);
  ZKP_CHECK(out_.append(section_head(ptau_section::kContributions, contributions.size())));
  ZKP_CHECK(out_.append(contributions));
  return contribution_;
}

template base::Status NextPtau::add(const PowersSection<curve::G1Params>&, std::size_t,
                                    std::span<const G1Affine>, base::ByteView);
template base::Status NextPtau::add(const PowersSection<curve::G2Params>&, std::size_t,
                                    std::span<const G2Affine>, base::ByteView);

}  // namespace zkp::prover::ceremony::powers::inline ZKP_CURVE
