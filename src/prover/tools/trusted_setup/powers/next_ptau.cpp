#include "prover/tools/trusted_setup/powers/next_ptau.h"

#include <algorithm>

#include "base/size.h"
#include "prover/job.h"
#include "prover/tools/trusted_setup/powers/exchange.h"
#include "prover/tools/trusted_setup/powers/ptau_heads.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

NextPtau::NextPtau(PowersHistory history, Source source, base::NewFile& out)
    : history_(std::move(history)), source_(source), out_(out) {
  contribution_.before_proofs = continue_hash(begin_hash(), history_.last().next_challenge);
}

base::Status NextPtau::begin() {
  return out_.append(
      file_head({has_points() ? kSectionsOfPowers : kSectionsWithoutPoints, history_.power}));
}

template <class Params>
base::Status NextPtau::add(const PowersSection<Params>& section, std::size_t first,
                           std::span<const math::AffinePoint<Params>> points,
                           base::ByteView compressed) {
  contribution_.before_proofs = continue_hash(contribution_.before_proofs, compressed);
  for (std::size_t i = 0; i < points.size() && first + i < 2; ++i) {
    keep_start(section.id, first + i, points[i]);
  }
  keep_leftover(section, first, compressed);
  if (!has_points()) return {};
  if (first == 0) ZKP_CHECK(out_.append(section_head(section.id, section.size_bytes())));
  return out_.append(circom::bytes_of(points));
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

// The saved hash uses only a part of its block. The rest means nothing, but snarkjs stores what its
// hash function has left there. That function gets each section in chunks. It copies the start of a
// chunk to its buffer if the buffer is partly filled, and it always copies the chunk's last block.
template <class Params>
void NextPtau::keep_leftover(const PowersSection<Params>& section, std::size_t first,
                             base::ByteView compressed) {
  constexpr std::size_t kSize = encoded_bytes<Params>(Form::compressed);
  // The number of points in a chunk, for each Source.
  constexpr std::size_t kChunks[] = {(1 << 19) / kSize, (1 << 23) / kSize, (1 << 24) / kSize};
  const std::uint64_t chunk_bytes = kChunks[static_cast<std::size_t>(source_)] * kSize;
  const std::uint64_t start = hashed_bytes_, end = start + compressed.size();
  const auto copy = [&](std::uint64_t from, std::uint64_t to) {
    for (std::uint64_t at = std::max(from, start); at < std::min(to, end); ++at) {
      leftover_[at % kHashBlockBytes] = compressed[base::to_size(at - start)];
    }
  };
  const std::uint64_t offset = std::uint64_t{first} * kSize;
  const std::uint64_t section_end = start - offset + std::uint64_t{section.count} * kSize;
  for (std::uint64_t chunk = start - offset % chunk_bytes; chunk < end; chunk += chunk_bytes) {
    const std::uint64_t chunk_end = std::min(chunk + chunk_bytes, section_end);
    copy(chunk,
         std::min(chunk_end, (chunk + kHashBlockBytes - 1) / kHashBlockBytes * kHashBlockBytes));
    copy(std::max(chunk, (chunk_end - 1) / kHashBlockBytes * kHashBlockBytes), chunk_end);
  }
  hashed_bytes_ = end;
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
    using Point = math::AffinePoint<Params>;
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
  std::ranges::copy(leftover_, contribution_.before_proofs.begin());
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

template base::Status NextPtau::add(const PowersSection<math::G1Params>&, std::size_t,
                                    std::span<const G1Affine>, base::ByteView);
template base::Status NextPtau::add(const PowersSection<math::G2Params>&, std::size_t,
                                    std::span<const G2Affine>, base::ByteView);

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
