#pragma once

#include <span>

#include "base/os/new_file.h"
#include "prover/tools/trusted_setup/pieces.h"
#include "prover/tools/trusted_setup/powers_chain.h"
#include "prover/tools/trusted_setup/powers_sections.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

// The placeholder for `next_challenge` if a response was imported without its points.
inline constexpr TranscriptHash kUnknownChallenge = [] {
  TranscriptHash hash{};
  hash.fill(0xff);
  return hash;
}();

// Writes the .ptau after a contribution, and makes the record of that contribution. Call begin(),
// add() for all pieces of all sections in their order, and finish(). It is not thread-safe.
class NextPtau {
 public:
  // The snarkjs command whose file is to be reproduced.
  enum class Source { contribution, response, response_without_points };

  // REQUIRES: `out` is empty, and outlives this object.
  NextPtau(PowersHistory history, Source source, base::NewFile& out);

  base::Status begin();

  // Adds a section's points from the index `first` on. `compressed` has the same points, encoded.
  // If the file gets no points, `points` needs only the first two of each section.
  template <class Params>
  base::Status add(const PowersSection<Params>& section, std::size_t first,
                   std::span<const math::AffinePoint<Params>> points, base::ByteView compressed);

  base::Result<PowersContribution> finish(const KnowledgeProofs& proofs,
                                          const ContributionInfo& parameters, const Job& job,
                                          const Pieces& pieces);

 private:
  [[nodiscard]] bool has_points() const { return source_ != Source::response_without_points; }
  void keep_start(std::uint32_t section, std::size_t index, const G1Affine& point);
  void keep_start(std::uint32_t section, std::size_t index, const G2Affine& point);
  template <class Params>
  void keep_leftover(const PowersSection<Params>& section, std::size_t first,
                     base::ByteView compressed);
  base::Result<TranscriptHash> hash_points(const Job& job, const Pieces& pieces) const;

  PowersHistory history_;
  Source source_;
  base::NewFile& out_;
  PowersContribution contribution_;
  // The buffer of snarkjs' hash function, and the number of bytes that it has hashed.
  std::array<std::uint8_t, kHashBlockBytes> leftover_{};
  std::uint64_t hashed_bytes_ = sizeof(TranscriptHash);
};

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
