#include "prover/tools/trusted_setup/powers/phase_1.h"

#include "prover/systems/flaws/ceremony_record.h"
#include "prover/tools/trusted_setup/powers/contribute.h"
#include "prover/tools/trusted_setup/powers/copies.h"
#include "prover/tools/trusted_setup/powers/lagrange_writer.h"
#include "prover/tools/trusted_setup/powers_contributions.h"
#include "prover/tools/trusted_setup/verify_powers.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {
namespace {

using base::ByteView;
using base::Result;
using circom::PtauLayout;

class Phase1 final : public PowersOfTau {
 public:
  Result<PowersHeader> read_header(ByteView ptau, bool needs_bases) const override {
    ZKP_TRY(const auto layout,
            needs_bases ? PtauLayout::parse_with_bases(ptau) : PtauLayout::parse_powers(ptau));
    const auto record = systems::read_phase_1_record(layout.contributions);
    return PowersHeader{layout.power, layout.ceremony_power, layout.file.has(12),
                        record.ok() && record->contributions.empty()};
  }
  Result<TranscriptHash> start(std::uint32_t power, const base::Append& out,
                               const Job& job) const override {
    ZKP_CHECK(write_new(power, out, job));
    return first_challenge(power);
  }
  Result<PowersRecord> contribute(ByteView ptau, const Seed& seed,
                                  const ContributionInfo& parameters, base::NewFile& out,
                                  const Job& job, const Pieces& pieces) const override {
    math::ChaCha generator(seed.reveal());
    ZKP_TRY(PowersRecord record, powers::contribute(ptau, generator, parameters, out, job, pieces));
    return record;
  }
  Result<PowersReport> verify(ByteView ptau, const Job& job, const Pieces& pieces) const override {
    return verify_powers(ptau, job, pieces);
  }
  Result<ChallengeHashes> export_challenge(ByteView ptau, const base::Append& out, const Job& job,
                                           const Pieces& pieces) const override {
    return powers::export_challenge(ptau, out, job, pieces);
  }
  Result<ResponseHashes> respond(ByteView challenge, const Seed& seed, const base::Append& out,
                                 const Job& job, const Pieces& pieces) const override {
    math::ChaCha generator(seed.reveal());
    return powers::respond(challenge, generator, out, job, pieces);
  }
  Result<PowersRecord> import_response(const Import& import, base::NewFile& out, const Job& job,
                                       const Pieces& pieces) const override {
    ZKP_TRY(PowersRecord record, powers::import_response(import, out, job, pieces));
    return record;
  }
  Result<std::unique_ptr<const BasesWriter>> plan_bases(ByteView ptau, BasesWriter::Bases bases,
                                                        const Job& job,
                                                        const Pieces& pieces) const override {
    ZKP_TRY(auto writer, LagrangeWriter::plan(ptau, bases, job, pieces));
    return {std::make_unique<LagrangeWriter>(std::move(writer))};
  }
  base::Status truncate(ByteView ptau, std::uint32_t power, const base::Append& out, const Job& job,
                        const Pieces& pieces) const override {
    ZKP_TRY(const auto layout, PtauLayout::parse_with_bases(ptau));
    return powers::truncate(ptau, layout, power, out, job, pieces);
  }
  base::Status export_json(ByteView ptau, const base::Append& out, const Job& job,
                           const Pieces& pieces) const override {
    return powers::export_json(ptau, out, job, pieces);
  }
};

}  // namespace

const PowersOfTau& phase_1() {
  static const Phase1 kOnly;
  return kOnly;
}

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
