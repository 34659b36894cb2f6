// The coordinator's side of phase 2.
#include <algorithm>

#include "ceremony/turns/contributors.h"
#include "ceremony/turns/input_proof.h"
#include "ceremony/turns/key_points.h"
#include "ceremony/turns/phases.h"
#include "prover/circom/formats/generic/container_stream.h"
#include "prover/tools/trusted_setup/groth16/contribute.h"
#include "prover/tools/trusted_setup/groth16/verify_key.h"
#include "prover/tools/trusted_setup/pieces.h"

namespace zkp::ceremony::turns::inline ZKP_CURVE {
namespace {

namespace zkey_section = systems::groth16::zkey_section;
using systems::groth16::ZkeyLayout;

constexpr std::array kUnchangedSections = {zkey_section::kIc, zkey_section::kCoefficients,
                                           zkey_section::kA, zkey_section::kB1, zkey_section::kB2};

// What an upload claims, before it is checked.
struct KeyChange {
  KeyContribution contribution;
  Delta delta;
  KeyPoints points;
  bool has_input_proof;
};

base::Result<KeyChange> read_response(base::ByteView response, const KeyPoints& own) {
  const auto file = circom::Container::without_sections(circom::kZkeyFile);
  base::ByteView rest = response.last(kKeyProofBytes);
  ZKP_TRY(const G2Affine delta,
          circom::take_point<G2Affine>(file, rest, circom::PointChecks::subgroup, "delta2"));
  ZKP_TRY(const KeyContribution contribution,
          take_key_contribution(file, rest, circom::PointChecks::subgroup, "the contribution"));
  return KeyChange{contribution, {contribution.delta_after, delta}, {response, own}, true};
}

base::Status check_same_circuit(const UploadedFile& upload, const ZkeyLayout& own,
                                const ZkeyLayout& next, const Job& job, const Pieces& pieces) {
  const base::Error other = refusal("the file is a key of another circuit, or was changed");
  if (header_with(own, {}) != header_with(next, {})) return other;
  const PieceReader own_reader(upload.file, pieces, job), next_reader(upload.bytes, pieces, job);
  for (const std::uint32_t id : kUnchangedSections) {
    base::ByteView rest = next.file.section(id).value();
    if (rest.size() != own.file.section(id)->size()) return other;
    ZKP_CHECK(own_reader.read_bytes(own.file.section(id).value(), [&](base::ByteView want) {
      const base::ByteView got = std::exchange(rest, rest.subspan(want.size())).first(want.size());
      const bool is_same = base::as_text(got) == base::as_text(want);
      next_reader.release();
      return is_same ? base::Status() : other;
    }));
  }
  return {};
}

base::Result<KeyChange> read_whole_key(const UploadedFile& upload, const ZkeyLayout& own,
                                       const Job& job, const Pieces& pieces) {
  constexpr std::size_t kListStart = sizeof(TranscriptHash) + 4;
  ZKP_TRY(const ZkeyLayout next, ZkeyLayout::parse(upload.bytes));
  ZKP_CHECK(check_same_circuit(upload, own, next, job, pieces));
  ZKP_CHECK(check_continues({own.contributions.subspan(kListStart),
                             next.contributions.subspan(kListStart), own.contribution_count(),
                             next.contribution_count()}));
  base::ByteView rest = next.contributions.subspan(own.contributions.size());
  ZKP_TRY(
      const KeyContribution contribution,
      take_key_contribution(next.file, rest, circom::PointChecks::subgroup, "the contribution"));
  ZKP_TRY(const Delta delta, read_delta(next));
  return KeyChange{contribution, delta, {upload.bytes, next}, false};
}

// A wrong input proof would later look like a fraud of the coordinator.
base::Status check_input_proof(const KeyContribution& contribution, const KeyPoints& own,
                               const Job& job, const Pieces& pieces) {
  const math::Fr rho = input_weight(contribution.delta_after);
  auto sum = math::G1::infinity();
  ZKP_CHECK(own.read(circom::PointChecks::none, job, pieces,
                     [&](std::span<const G1Affine> points, std::uint64_t first) -> base::Status {
                       ZKP_TRY(const math::G1 more, input_sum(points, first, rho, job));
                       sum = sum + more;
                       return {};
                     }));
  if (sum.to_affine() == contribution.proof_g1.to) return {};
  return refusal("the contribution was made from other points than those of this turn");
}

// The sections are in the order in which snarkjs writes them.
base::Status write_next_key(base::ByteView zkey, const ZkeyLayout& own, const KeyChange& change,
                            base::NewFile& out, const Job& job, const Pieces& pieces) {
  const base::Append append = [&](base::ByteView bytes) { return out.append(bytes); };
  circom::ContainerStream file(append);
  const auto copy = [&](std::uint32_t id, base::ByteView from,
                        base::ByteView part) -> base::Status {
    ZKP_CHECK(file.begin_section(id, part.size()));
    return PieceReader(from, pieces, job).read_bytes(part, [&](base::ByteView piece) {
      return file.write(piece);
    });
  };
  ZKP_CHECK(file.begin(circom::kZkeyFile, zkey_section::kCount));
  ZKP_CHECK(file.copy_sections(own.file, {zkey_section::kProtocol}));
  ZKP_CHECK(file.write_section(zkey_section::kHeader, header_with(own, change.delta)));
  for (const std::uint32_t id : kUnchangedSections) {
    ZKP_CHECK(copy(id, zkey, own.file.section(id).value()));
  }
  ZKP_CHECK(copy(zkey_section::kC, change.points.whole, change.points.parts[0]));
  ZKP_CHECK(copy(zkey_section::kH, change.points.whole, change.points.parts[1]));
  return file.write_section(zkey_section::kContributions,
                            contributions_with(own, {&change.contribution, 1}));
}

class KeyTurns final : public Turns {
 public:
  base::Result<Start> start_of(base::ByteView zkey) const override {
    ZKP_TRY(const ZkeyLayout key, ZkeyLayout::parse(zkey));
    Start start{.point_bytes = KeyPoints(zkey, key).size_bytes()};
    std::ranges::copy(key.contributions.first(start.hash.size()), start.hash.begin());
    return start;
  }

  base::Result<TurnLayout> layout_of(base::ByteView zkey) const override {
    ZKP_TRY(const ZkeyLayout key, ZkeyLayout::parse(zkey));
    const base::ByteView delta = key.header_points.last(sizeof(G1Affine) + sizeof(G2Affine));
    TurnLayout layout{
        .contribution_count = key.contribution_count(),
        .head = {delta.begin(), delta.end()},
        .points = {range_in(zkey, key.c), range_in(zkey, key.h)},
        .point_bytes = KeyPoints(zkey, key).size_bytes(),
        .file_sizes = {zkey.size() + kUnnamedContributionBytes, kMaxNameParameterBytes + 1}};
    layout.head.insert(layout.head.end(), key.contributions.begin(), key.contributions.end());
    layout.response_bytes = layout.point_bytes + kKeyProofBytes;
    return layout;
  }

  base::Result<std::unique_ptr<Contributor>> begin(
      const ContributorOptions& options) const override {
    return begin_key_contribution(options);
  }

  base::Result<Accepted> accept(const UploadedFile& upload, base::NewFile& out, const Job& job,
                                const Pieces& pieces) const override {
    ZKP_TRY(const ZkeyLayout own, ZkeyLayout::parse(upload.file));
    const KeyPoints points(upload.file, own);
    ZKP_TRY(const Delta delta, read_delta(own));
    ZKP_TRY(KeyChange change, upload.bytes.size() == points.size_bytes() + kKeyProofBytes
                                  ? read_response(upload.bytes, points)
                                  : read_whole_key(upload, own, job, pieces));
    if (change.delta.g1.is_infinity()) return refusal("the new delta is infinity");
    ZKP_CHECK(check_secrecy(change.contribution.parameters, delta.g1, change.delta.g1));
    change.contribution.parameters = {.name = upload.name, .beacon = {}};
    ZKP_TRY(KeyContributions all,
            read_key_contributions(own.file, own.contributions, circom::PointChecks::none));
    all.list.push_back(change.contribution);
    ZKP_CHECK(verify_chain(all, all.list.size() - 1, change.delta, job.stop));
    ZKP_CHECK(check_divided(points, change.points, {delta.g2, change.delta.g2}, job, pieces));
    Accepted accepted{hash_of(change.contribution)};
    if (change.has_input_proof) {
      ZKP_CHECK(check_input_proof(change.contribution, points, job, pieces));
      append_point(accepted.delta_g2, change.delta.g2);
    }
    ZKP_CHECK(write_next_key(upload.file, own, change, out, job, pieces));
    return accepted;
  }

  base::Result<TranscriptHash> add_beacon(base::ByteView zkey, const ContributionInfo& parameters,
                                          base::NewFile& out, const Job& job,
                                          const Pieces& /*pieces*/) const override {
    ZKP_TRY(math::ChaCha generator, generator_of(parameters.beacon.value(), job.stop));
    const base::Append append = [&](base::ByteView bytes) { return out.append(bytes); };
    ZKP_TRY(const tools::ContributionHashes hashes,
            contribute(zkey, generator, parameters, append, job));
    return hashes.contribution_hash;
  }

  base::Result<std::vector<ListedContribution>> list(base::ByteView zkey) const override {
    ZKP_TRY(const ZkeyLayout key, ZkeyLayout::parse(zkey));
    ZKP_TRY(const KeyContributions all, read_key_contributions(key));
    std::vector<ListedContribution> listed;
    for (const KeyContribution& one : all.list) listed.push_back({hash_of(one), one.parameters});
    return listed;
  }
};

}  // namespace

const Turns& key_turns() {
  static const KeyTurns kOnly;
  return kOnly;
}

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE
