#include "prover/tools/trusted_setup/groth16/contribute.h"

#include <algorithm>

#include "prover/circom/formats/generic/container_stream.h"
#include "prover/job.h"
#include "prover/math/msm/scale.h"
#include "prover/tools/trusted_setup/groth16/delta.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using base::ByteView;
namespace zkey_section = systems::groth16::zkey_section;

constexpr std::size_t kPointsPerChunk = std::size_t{1} << 16;

// Writes the sections C and H, with their points multiplied by `factor`. The multiple of a point
// outside G1 could reveal some bits of that secret.
base::Status write_scaled(const systems::groth16::ZkeyLayout& layout, const math::Fr& factor,
                          circom::ContainerStream& file, const Job& job) {
  ProgressMeter meter(job.progress, static_cast<double>(layout.c.size() + layout.h.size()));
  const auto write = [&](std::uint32_t id, ByteView points, const char* name) -> base::Status {
    ZKP_CHECK(file.begin_section(id, points.size()));
    while (!points.empty()) {
      const ByteView bytes =
          points.first(std::min(points.size(), kPointsPerChunk * sizeof(G1Affine)));
      ZKP_TRY(
          std::vector<G1Affine> chunk,
          circom::read_points<G1Affine>(layout.file, bytes, circom::PointChecks::subgroup, name));
      ZKP_CHECK(math::scale(chunk, factor, job.kernels, job.stop));
      ZKP_CHECK(file.write(circom::bytes_of(std::span<const G1Affine>(chunk))));
      points = points.subspan(bytes.size());
      meter.add(static_cast<double>(bytes.size()), name);
    }
    return {};
  };
  ZKP_CHECK(write(zkey_section::kC, layout.c, "points of C"));
  return write(zkey_section::kH, layout.h, "points of H");
}

}  // namespace

base::Result<ContributionHashes> contribute(ByteView zkey, math::ChaCha& generator,
                                            const ContributionInfo& parameters,
                                            const base::Append& out, const Job& job) {
  ZKP_CHECK(check_parameters(parameters));
  ZKP_TRY(const systems::groth16::ZkeyLayout layout, systems::groth16::ZkeyLayout::parse(zkey));
  ZKP_TRY(const KeyContributions past, read_key_contributions(layout));
  ZKP_TRY(const Delta delta, read_delta(layout));
  ZKP_TRY(const DeltaChange change, change_delta(delta, past, generator, parameters));

  // The sections are in the order in which snarkjs writes them.
  circom::ContainerStream file(out);
  ZKP_CHECK(file.begin(circom::kZkeyFile, zkey_section::kCount));
  ZKP_CHECK(file.copy_sections(layout.file, {zkey_section::kProtocol}));
  ZKP_CHECK(file.write_section(zkey_section::kHeader, header_with(layout, change.after)));
  ZKP_CHECK(
      file.copy_sections(layout.file, {zkey_section::kIc, zkey_section::kCoefficients,
                                       zkey_section::kA, zkey_section::kB1, zkey_section::kB2}));
  ZKP_CHECK(write_scaled(layout, change.inverse.reveal(), file, job));
  ZKP_CHECK(file.write_section(zkey_section::kContributions,
                               contributions_with(layout, {&change.contribution, 1})));
  return ContributionHashes{past.circuit_hash, hash_of(change.contribution)};
}

base::Result<ContributionHashes> contribute(ByteView zkey, math::ChaCha& generator,
                                            const ContributionInfo& parameters,
                                            const std::filesystem::path& out, const Job& job) {
  ZKP_TRY(base::NewFile file, base::NewFile::create(out));
  const base::Append append = [&](ByteView bytes) { return file.append(bytes); };
  ZKP_TRY(ContributionHashes hashes, contribute(zkey, generator, parameters, append, job));
  ZKP_CHECK(file.save());
  return hashes;
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
