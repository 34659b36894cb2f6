#include "prover/tools/trusted_setup/powers/copies.h"

#include <algorithm>

#include "base/size.h"
#include "prover/job.h"
#include "prover/tools/trusted_setup/powers/exchange.h"
#include "prover/tools/trusted_setup/powers/ptau_heads.h"
#include "prover/tools/trusted_setup/powers_chain.h"
#include "prover/tools/trusted_setup/powers_sections.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {
namespace {

const G1Affine& generator_in(const PowersSection<math::G1Params>& /*section*/) {
  return math::g1_generator();
}
const G2Affine& generator_in(const PowersSection<math::G2Params>& /*section*/) {
  return math::g2_generator();
}

}  // namespace

base::Status write_new(std::uint32_t power, const base::Append& out, const Job& job) {
  constexpr std::size_t kPointsAtOnce = 4096;
  ProgressMeter meter(job.progress, static_cast<double>(powers_bytes(power)));
  ZKP_CHECK(out(file_head({kSectionsOfPowers, power})));
  ZKP_CHECK(for_each_section(power, [&](const auto& section) -> base::Status {
    ZKP_CHECK(out(section_head(section.id, section.size_bytes())));
    const std::vector generators(kPointsAtOnce, generator_in(section));
    for (std::size_t done = 0; done < section.count; done += kPointsAtOnce) {
      if (job.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "interrupted"};
      const auto some = std::span(generators).first(std::min(kPointsAtOnce, section.count - done));
      ZKP_CHECK(out(circom::bytes_of(some)));
      meter.add(static_cast<double>(some.size_bytes()), section.name);
    }
    return {};
  }));
  const base::Bytes none = write_powers_contributions({});
  ZKP_CHECK(out(section_head(ptau_section::kContributions, none.size())));
  return out(none);
}

base::Status truncate(base::ByteView ptau, const circom::PtauLayout& layout, std::uint32_t power,
                      const base::Append& out, const Job& job, const Pieces& pieces) {
  ZKP_ASSERT(power >= 1 && power < layout.power);
  const PieceReader reader(ptau, pieces, job);
  ProgressMeter meter(job.progress, 3 * static_cast<double>(powers_bytes(power)));
  const auto copy = [&](std::uint32_t id, std::uint64_t size_bytes) -> base::Status {
    ZKP_CHECK(out(section_head(id, size_bytes)));
    return reader.read_bytes(layout.file.section(id)->first(base::to_size(size_bytes)),
                             [&](base::ByteView piece) {
                               meter.add(static_cast<double>(piece.size()), "");
                               return out(piece);
                             });
  };
  ZKP_CHECK(out(file_head({kSectionsWithBases, power, layout.ceremony_power})));
  ZKP_CHECK(for_each_section(
      power, [&](const auto& section) { return copy(section.id, section.size_bytes()); }));
  ZKP_CHECK(copy(ptau_section::kContributions, layout.contributions.size()));
  return for_each_section(power, [&](const auto& section) {
    return section.has_bases() ? copy(section.bases_id(), section.bases_bytes()) : base::Status();
  });
}

base::Result<ChallengeHashes> export_challenge(base::ByteView ptau, const base::Append& out,
                                               const Job& job, const Pieces& pieces) {
  ZKP_TRY(const auto layout, circom::PtauLayout::parse_powers(ptau));
  ZKP_TRY(const PowersHistory history, PowersHistory::read(layout));
  const PowersContribution last = history.last();
  const PieceReader reader(ptau, pieces, job);
  ProgressMeter meter(job.progress, static_cast<double>(powers_bytes(layout.power)));
  Transcript hash;
  const auto write = [&](base::ByteView bytes) {
    hash.add(bytes);
    return out(bytes);
  };
  ZKP_CHECK(write(last.response));
  ZKP_CHECK(for_each_section(layout.power, [&]<class Params>(const PowersSection<Params>& section) {
    using Point = math::AffinePoint<Params>;
    return reader.read_points<Point>(
        {layout.file, section.id, 0, section.count, circom::PointChecks::none},
        [&](std::span<const Point> points, std::size_t) {
          meter.add(static_cast<double>(points.size_bytes()), section.name);
          return write(encode(points, Form::uncompressed));
        });
  }));
  if (hash.finish() != last.next_challenge) {
    return invalid_powers("the next challenge of the last contribution does not match the points");
  }
  return ChallengeHashes{last.response, last.next_challenge};
}

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
