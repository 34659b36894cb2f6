// The coordinator's side of phase 1.
#include <algorithm>

#include "ceremony/turns/contributors.h"
#include "ceremony/turns/phases.h"
#include "prover/tools/trusted_setup/powers/contribute.h"
#include "prover/tools/trusted_setup/powers/exchange.h"
#include "prover/tools/trusted_setup/powers/next_ptau.h"
#include "prover/tools/trusted_setup/powers_chain.h"
#include "prover/tools/trusted_setup/powers_contributions.h"
#include "prover/tools/trusted_setup/verify_powers.h"

namespace zkp::ceremony::turns::inline ZKP_CURVE {
namespace {

using circom::PtauLayout;

using PowersSections = std::array<base::ByteView, 5>;
PowersSections sections_of(const PtauLayout& ptau) {
  return {ptau.tau_g1, ptau.tau_g2, ptau.alpha_tau_g1, ptau.beta_tau_g1, ptau.beta_g2};
}

// What an upload claims, before it is checked.
struct PowersChange {
  PowersSections sections;
  KnowledgeProofs proofs;
  ContributionInfo parameters = {};
};

base::Result<PowersChange> read_response(base::ByteView response, const PtauLayout& own,
                                         const Job& job) {
  PowersChange change{sections_of(own), {}};
  for (base::ByteView& section : change.sections) {
    section = std::exchange(response, response.subspan(section.size())).first(section.size());
  }
  ZKP_TRY(change.proofs, powers::decode_proofs(response, job));
  return change;
}

base::Result<PowersChange> read_whole_ptau(base::ByteView ptau, const PtauLayout& own,
                                           std::size_t own_count) {
  ZKP_TRY(const PtauLayout next, PtauLayout::parse_powers(ptau));
  if (next.power != own.power) return refusal("the file has another power");
  ZKP_TRY(const auto all, read_powers_contributions(next, /*trusted_count=*/own_count));
  ZKP_CHECK(check_continues(
      {own.contributions.subspan(4), next.contributions.subspan(4), own_count, all.size()}));
  return PowersChange{sections_of(next), all.back().proofs, all.back().parameters};
}

// Writes the next file. Of the points, it checks only that their coordinates are reduced.
base::Result<PowersContribution> write_next_ptau(const UploadedFile& upload, PowersHistory history,
                                                 const PowersChange& change, base::NewFile& out,
                                                 const Job& job, const Pieces& pieces) {
  const std::uint32_t power = history.power;
  powers::NextPtau next(std::move(history), powers::NextPtau::Source::contribution, out);
  const PieceReader reader(upload.bytes, pieces, job);
  const auto file = circom::Container::without_sections(circom::kPtauFile);
  ZKP_CHECK(next.begin());
  ZKP_CHECK(for_each_section(power, [&]<class Params>(const PowersSection<Params>& section) {
    using Point = math::AffinePoint<Params>;
    return reader.read_items(
        change.sections.at(section.id - ptau_section::kTauG1), sizeof(Point),
        reader.piece_points(sizeof(Point)),
        [&](base::ByteView piece, std::size_t first) -> base::Status {
          ZKP_TRY(const auto points,
                  circom::read_points<Point>(file, piece, circom::PointChecks::none, section.name,
                                             first));
          return next.add<Params>(section, first, points,
                                  powers::encode<Params>(points, powers::Form::compressed));
        });
  }));
  return next.finish(change.proofs, {.name = upload.name, .beacon = {}}, job, pieces);
}

class PowersTurns final : public Turns {
 public:
  base::Result<Start> start_of(base::ByteView ptau) const override {
    ZKP_TRY(const PtauLayout layout, PtauLayout::parse_powers(ptau));
    return Start{first_challenge(layout.ceremony_power), powers_bytes(layout.power)};
  }

  base::Result<TurnLayout> layout_of(base::ByteView ptau) const override {
    ZKP_TRY(const PtauLayout own, PtauLayout::parse_powers(ptau));
    ZKP_TRY(const PowersHistory history, PowersHistory::read(own, /*is_trusted=*/true));
    const TranscriptHash challenge = history.last().next_challenge;
    TurnLayout layout{
        .contribution_count = history.contributions.size(),
        .head = base::Bytes(4),
        .points = {},
        .point_bytes = powers_bytes(own.power),
        .response_bytes = powers_bytes(own.power) + kProofsBytes,
        .file_sizes = {ptau.size() + kUnnamedPowersContributionBytes, kMaxNameParameterBytes + 1}};
    base::store_le(layout.head.data(), own.power);
    layout.head.insert(layout.head.end(), challenge.begin(), challenge.end());
    for (const base::ByteView section : sections_of(own)) {
      layout.points.push_back(range_in(ptau, section));
    }
    return layout;
  }

  base::Result<std::unique_ptr<Contributor>> begin(
      const ContributorOptions& options) const override {
    return begin_powers_contribution(options);
  }

  base::Result<Accepted> accept(const UploadedFile& upload, base::NewFile& out, const Job& job,
                                const Pieces& pieces) const override {
    ZKP_TRY(const PtauLayout own, PtauLayout::parse_powers(upload.file));
    ZKP_TRY(PowersHistory history, PowersHistory::read(own, /*is_trusted=*/true));
    const PowersContribution before = history.last();
    const std::size_t own_count = history.contributions.size();
    ZKP_TRY(const PowersChange change, upload.bytes.size() == powers_bytes(own.power) + kProofsBytes
                                           ? read_response(upload.bytes, own, job)
                                           : read_whole_ptau(upload.bytes, own, own_count));
    ZKP_CHECK(write_next_ptau(upload, std::move(history), change, out, job, pieces));

    // The checks read the file that was written, so that they hold for what is published.
    ZKP_TRY(const base::MappedFile written, out.map());
    ZKP_TRY(const PtauLayout next, PtauLayout::parse_powers(written.bytes()));
    ZKP_TRY(const auto all, read_powers_contributions(next, /*trusted_count=*/own_count));
    const PowersContribution& now = all.back();
    ZKP_CHECK(verify_powers_contribution(now, before, "the contribution", job));
    ZKP_CHECK(check_secrecy(change.parameters, before.tau_g1, now.tau_g1));
    ZKP_CHECK(verify_points(written.bytes(), next, now, job, {pieces.max_bytes, true}));
    return Accepted{now.response};
  }

  base::Result<TranscriptHash> add_beacon(base::ByteView ptau, const ContributionInfo& parameters,
                                          base::NewFile& out, const Job& job,
                                          const Pieces& pieces) const override {
    ZKP_TRY(math::ChaCha generator, generator_of(parameters.beacon.value(), job.stop));
    ZKP_TRY(const PowersContribution added,
            powers::contribute(ptau, generator, parameters, out, job, pieces));
    return added.response;
  }

  base::Result<std::vector<ListedContribution>> list(base::ByteView ptau) const override {
    ZKP_TRY(const PtauLayout layout, PtauLayout::parse_history(ptau));
    ZKP_TRY(const auto all, read_powers_contributions(layout));
    std::vector<ListedContribution> listed;
    for (const PowersContribution& one : all) listed.push_back({one.response, one.parameters});
    return listed;
  }
};

}  // namespace

const Turns& powers_turns() {
  static const PowersTurns kOnly;
  return kOnly;
}

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE
