#include "prover/tools/trusted_setup/powers/contribute.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/hex.h"
#include "prover/job.h"
#include "prover/tools/trusted_setup/powers/exchange.h"
#include "prover/tools/trusted_setup/powers/next_ptau.h"
#include "prover/tools/trusted_setup/powers_chain.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {
namespace {

using math::AffinePoint;

// Multiplies the points of all sections by the secrets of a contributor.
class KeyMultiplier {
 public:
  KeyMultiplier(const ContributorKey& key, std::uint32_t power, const Job& job)
      : key_(key), job_(job), meter_(job.progress, static_cast<double>(powers_bytes(power))) {}

  // `first` is the index of points[0] in the section.
  template <class Params>
  base::Status multiply(const PowersSection<Params>& section, std::size_t first,
                        std::span<AffinePoint<Params>> points) {
    const auto report = [&](std::size_t count) {
      meter_.add(static_cast<double>(count * sizeof(points[0])), section.name);
    };
    return powers::multiply(key_, section, first, points, {job_.kernels, job_.stop, report});
  }

 private:
  const ContributorKey& key_;
  const Job& job_;
  ProgressMeter meter_;
};

// Calls visit(section, piece, index of its first point) for the points of a challenge or response.
template <class Visit>
base::Status read_encoded(const PieceReader& reader, base::ByteView points, std::uint32_t power,
                          Form form, const Visit& visit) {
  return for_each_section(power, [&]<class Params>(const PowersSection<Params>& section) {
    const std::size_t size = encoded_bytes<Params>(form);
    const base::ByteView part = points.first(section.count * size);
    points = points.subspan(part.size());
    return reader.read_items(
        part, size, reader.piece_points(sizeof(AffinePoint<Params>)),
        [&](base::ByteView piece, std::size_t first) { return visit(section, piece, first); });
  });
}

base::Result<TranscriptHash> hash_challenge(const PieceReader& reader, base::ByteView challenge,
                                            const Job& job) {
  ProgressMeter meter(job.progress, static_cast<double>(challenge.size()));
  Transcript hash;
  ZKP_CHECK(reader.read_bytes(challenge, [&](base::ByteView piece) {
    hash.add(piece);
    meter.add(static_cast<double>(piece.size()), "hash of the challenge");
    return base::Status();
  }));
  return hash.finish();
}

// Checks that a response answers the last challenge. If that is unknown, takes the response's.
base::Status connect_response(PowersHistory& history, const ResponseFile& response) {
  const TranscriptHash want = history.last().next_challenge;
  if (want == kUnknownChallenge) {
    history.contributions.back().next_challenge = response.challenge;
  } else if (want != response.challenge) {
    constexpr std::size_t kShownBytes = 8;
    return fault_in(
        base::Subject::response, base::Reason::mismatch,
        fmt::format("it answers the challenge {}..., but the ceremony's next one is {}...",
                    base::to_hex(std::span(response.challenge).first(kShownBytes)),
                    base::to_hex(std::span(want).first(kShownBytes))),
        base::ErrorCode::failed_precondition);
  }
  return {};
}

}  // namespace

base::Result<PowersContribution> contribute(base::ByteView ptau, math::ChaCha& generator,
                                            const ContributionInfo& parameters, base::NewFile& out,
                                            const Job& job, const Pieces& pieces) {
  ZKP_TRY(const auto layout, circom::PtauLayout::parse_powers(ptau));
  ZKP_TRY(PowersHistory history, PowersHistory::read(layout));
  const ContributorKey key = draw_key(generator, history.last().next_challenge);
  KeyMultiplier multiplier(key, layout.power, job);
  const PieceReader reader(ptau, pieces, job);
  NextPtau next(std::move(history), NextPtau::Source::contribution, out);
  ZKP_CHECK(next.begin());
  ZKP_CHECK(for_each_section(layout.power, [&]<class Params>(const PowersSection<Params>& section) {
    return reader.read_points<AffinePoint<Params>>(
        {layout.file, section.id, 0, section.count},
        [&](std::span<AffinePoint<Params>> points, std::size_t first) -> base::Status {
          const auto zero = std::ranges::find_if(points, &AffinePoint<Params>::is_infinity);
          if (zero != points.end()) {
            return layout.file.error(
                fmt::format("section {}[{}] is infinity", section.id,
                            first + static_cast<std::size_t>(zero - points.begin())));
          }
          ZKP_CHECK(multiplier.multiply(section, first, points));
          return next.add<Params>(section, first, points, encode<Params>(points, Form::compressed));
        });
  }));
  return next.finish(key.proofs, parameters, job, pieces);
}

base::Result<ResponseHashes> respond(base::ByteView challenge, math::ChaCha& generator,
                                     const base::Append& out, const Job& job,
                                     const Pieces& pieces) {
  ZKP_TRY(const Challenge parsed, Challenge::parse(challenge));
  const PieceReader reader(challenge, pieces, job);
  ZKP_TRY(const TranscriptHash challenge_hash, hash_challenge(reader, challenge, job));
  const ContributorKey key = draw_key(generator, challenge_hash);
  KeyMultiplier multiplier(key, parsed.power, job);
  Transcript response_hash;
  const auto write = [&](base::ByteView bytes) {
    response_hash.add(bytes);
    return out(bytes);
  };
  const auto answer = [&]<class Params>(const PowersSection<Params>& section, base::ByteView piece,
                                        std::size_t first) -> base::Status {
    const Origin origin{base::Subject::challenge, section.name, first};
    ZKP_TRY(auto points, decode<Params>(piece, Form::uncompressed, origin, job));
    ZKP_CHECK(multiplier.multiply<Params>(section, first, points));
    return write(encode<Params>(points, Form::compressed));
  };
  ZKP_CHECK(write(challenge_hash));
  ZKP_CHECK(read_encoded(reader, parsed.points, parsed.power, Form::uncompressed, answer));
  ZKP_CHECK(write(uncompressed_proofs(key.proofs)));
  return ResponseHashes{parsed.last_response, challenge_hash, response_hash.finish()};
}

base::Result<PowersContribution> import_response(const Import& import, base::NewFile& out,
                                                 const Job& job, const Pieces& pieces) {
  ZKP_TRY(const auto layout, circom::PtauLayout::parse_history(import.ptau));
  ZKP_TRY(PowersHistory history, PowersHistory::read(layout));
  ZKP_TRY(const ResponseFile response, ResponseFile::parse(import.response, layout.power, job));
  ZKP_CHECK(connect_response(history, response));
  const PowersContribution before = history.last();
  NextPtau next(
      std::move(history),
      import.with_points ? NextPtau::Source::response : NextPtau::Source::response_without_points,
      out);
  ProgressMeter meter(job.progress, static_cast<double>(response.points.size()));
  const auto add = [&]<class Params>(const PowersSection<Params>& section, base::ByteView piece,
                                     std::size_t first) -> base::Status {
    const std::size_t start_bytes = first < 2 ? 2 * encoded_bytes<Params>(Form::compressed) : 0;
    const base::ByteView needed =
        import.with_points ? piece : piece.first(std::min(piece.size(), start_bytes));
    const Origin origin{base::Subject::response, section.name, first};
    ZKP_TRY(const auto points, decode<Params>(needed, Form::compressed, origin, job));
    meter.add(static_cast<double>(piece.size()), section.name);
    return next.add<Params>(section, first, points, piece);
  };
  ZKP_CHECK(next.begin());
  const PieceReader reader(import.response, pieces, job);
  ZKP_CHECK(read_encoded(reader, response.points, layout.power, Form::compressed, add));
  ZKP_TRY(PowersContribution contribution,
          next.finish(response.proofs, {.name = import.name, .beacon = {}}, job, pieces));
  if (import.with_checks)
    ZKP_CHECK(verify_powers_contribution(contribution, before, "the response", job));
  return contribution;
}

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
