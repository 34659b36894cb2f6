#include "prover/tools/trusted_setup/groth16/key_contributions.h"

#include <fmt/format.h>

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using circom::PointChecks;

constexpr std::size_t kHashBytes = sizeof(TranscriptHash);

void add_public_key(Transcript& transcript, const KeyContribution& contribution) {
  transcript.add_point(contribution.delta_after);
  transcript.add_point(contribution.proof_g1.from);
  transcript.add_point(contribution.proof_g1.to);
  transcript.add_point(contribution.proof_g2);
  transcript.add(contribution.transcript);
}

}  // namespace

base::Error invalid_key(std::string_view message) {
  return fault_in(base::Subject::zkey, base::Reason::invalid_ceremony, message,
                  base::ErrorCode::failed_precondition);
}

base::Result<KeyContribution> take_key_contribution(const circom::Container& file,
                                                    base::ByteView& bytes, PointChecks checks,
                                                    const std::string& who) {
  if (bytes.size() < kUnnamedContributionBytes)
    return file.error(fmt::format("{} is truncated", who));
  const auto take_g1 = [&](const char* name) {
    return circom::take_point<G1Affine>(file, bytes, checks, who + ": " + name);
  };
  KeyContribution contribution;
  ZKP_TRY(contribution.delta_after, take_g1("delta"));
  ZKP_TRY(contribution.proof_g1.from, take_g1("the point s"));
  ZKP_TRY(contribution.proof_g1.to, take_g1("the point x s"));
  ZKP_TRY(contribution.proof_g2,
          circom::take_point<G2Affine>(file, bytes, checks, who + ": the point of G2"));
  std::copy_n(bytes.begin(), kHashBytes, contribution.transcript.begin());
  bytes = bytes.subspan(kHashBytes);
  ZKP_TRY(contribution.parameters, take_parameters(file, bytes, who));
  return contribution;
}

base::Result<KeyContributions> read_key_contributions(const systems::groth16::ZkeyLayout& layout) {
  return read_key_contributions(layout.file, layout.contributions, PointChecks::subgroup);
}

base::Result<KeyContributions> read_key_contributions(const circom::Container& file,
                                                      base::ByteView section, PointChecks checks) {
  if (section.size() < kHashBytes + 4) return file.error("section 10 is truncated");
  KeyContributions contributions;
  std::copy_n(section.begin(), kHashBytes, contributions.circuit_hash.begin());
  const auto count = base::load_le<std::uint32_t>(&section[kHashBytes]);
  base::ByteView rest = section.subspan(kHashBytes + 4);
  for (std::uint32_t i = 0; i < count; ++i) {
    ZKP_TRY(KeyContribution contribution,
            take_key_contribution(file, rest, checks,
                                  fmt::format("section 10: contribution {}", i + 1)));
    contributions.list.push_back(std::move(contribution));
  }
  return contributions;
}

void append_key_contribution(base::Bytes& out, const KeyContribution& contribution) {
  append_point(out, contribution.delta_after);
  append_point(out, contribution.proof_g1.from);
  append_point(out, contribution.proof_g1.to);
  append_point(out, contribution.proof_g2);
  out.insert(out.end(), contribution.transcript.begin(), contribution.transcript.end());
  append_parameters(out, contribution.parameters);
}

TranscriptHash KeyTranscript::next(const Multiplication<G1Affine>& proof_g1) const {
  Transcript transcript = past_;
  transcript.add_point(proof_g1.from);
  transcript.add_point(proof_g1.to);
  return transcript.finish();
}

void KeyTranscript::add(const KeyContribution& contribution) {
  add_public_key(past_, contribution);
}

TranscriptHash hash_of(const KeyContribution& contribution) {
  Transcript transcript;
  add_public_key(transcript, contribution);
  return transcript.finish();
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
