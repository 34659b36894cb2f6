#pragma once

#include "base/size.h"
#include "ceremony/turns/phases.h"
#include "prover/tools/trusted_setup/powers/test_ceremonies.h"

// Support for tests: the steps of a turn, with messages and files as bytes.
namespace zkp::ceremony::turns {

struct Challenge {
  Start start;
  Bytes head, points;
};

inline Challenge challenge_of(const Turns& turns, const Bytes& file) {
  TurnLayout layout = turns.layout_of(file).value();
  Challenge challenge{turns.start_of(file).value(), std::move(layout.head), {}};
  for (const ByteRange& range : layout.points) {
    const auto part =
        base::ByteView(file).subspan(base::to_size(range.offset), base::to_size(range.size));
    challenge.points.insert(challenge.points.end(), part.begin(), part.end());
  }
  return challenge;
}

struct Responded {
  Bytes bytes;
  TranscriptHash hash;
};

inline base::Result<Responded> respond_to(const Turns& turns, Challenge challenge, const Seed& seed,
                                          const Job& job = powers::fast_job(),
                                          std::size_t piece_bytes = powers::kTinyPieces.max_bytes) {
  ZKP_TRY(const auto contributor,
          turns.begin({challenge.start, challenge.head, seed, piece_bytes}));
  Bytes bytes = std::move(challenge.points);
  for (std::size_t i = 0; i < contributor->pieces().size(); ++i) {
    const ByteRange piece = contributor->pieces()[i];
    const auto points =
        std::span(bytes).subspan(base::to_size(piece.offset), base::to_size(piece.size));
    ZKP_TRY(const Bytes summary, contributor->multiply(i, points, job));
    contributor->add(summary);
  }
  ZKP_TRY(const Contributor::Proof proof, contributor->finish());
  bytes.insert(bytes.end(), proof.bytes.begin(), proof.bytes.end());
  return Responded{std::move(bytes), proof.hash};
}

}  // namespace zkp::ceremony::turns
