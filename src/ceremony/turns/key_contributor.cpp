// Makes the response to a challenge of phase 2.
#include <cstring>

#include "base/size.h"
#include "ceremony/turns/contributors.h"
#include "ceremony/turns/input_proof.h"
#include "prover/math/field/constant_time_inverse.h"
#include "prover/math/msm/scale.h"
#include "prover/math/points/complete_point.h"

namespace zkp::ceremony::turns::inline ZKP_CURVE {
namespace {

class KeyContributor final : public Contributor {
 public:
  KeyContributor(const Delta& delta, const KeyContributions& past,
                 const ContributorOptions& options)
      : transcript_(past), secret_(math::ChaCha(options.seed.reveal()).draw_scalar()) {
    inverse_.reveal_mutable() = math::constant_time_inverse(secret_.reveal());
    after_ = {math::published_multiple(delta.g1, secret_.reveal()),
              math::published_multiple(delta.g2, secret_.reveal())};
    rho_ = input_weight(after_.g1);
    append_pieces(pieces_, options.start.point_bytes,
                  options.max_piece_bytes / sizeof(G1Affine) * sizeof(G1Affine));
  }

  [[nodiscard]] std::span<const ByteRange> pieces() const override { return pieces_; }

  // The multiple of a point outside G1 could reveal some bits of the secret.
  base::Result<base::Bytes> multiply(std::size_t piece, std::span<std::uint8_t> bytes,
                                     const Job& job) const override {
    ZKP_ASSERT(bytes.size() == pieces_.at(piece).size);
    const std::uint64_t first = pieces_[piece].offset / sizeof(G1Affine);
    ZKP_TRY(std::vector<G1Affine> points,
            circom::read_points<G1Affine>(circom::Container::without_sections(circom::kZkeyFile),
                                          bytes, circom::PointChecks::subgroup, "the points",
                                          base::to_size(first)));
    ZKP_TRY(const math::G1 sum, input_sum(points, first, rho_, job));
    ZKP_CHECK(math::scale(points, inverse_.reveal(), job.kernels, job.stop));
    std::memcpy(bytes.data(), points.data(), bytes.size());
    base::Bytes summary;
    append_point(summary, sum.to_affine());
    return summary;
  }

  void add(base::ByteView summary) override {
    ZKP_ASSERT(summary.size() == sizeof(G1Affine));
    input_sum_ = input_sum_ + base::UnalignedSpan<G1Affine>::from_bytes(summary)[0];
  }

  base::Result<Proof> finish() const override {
    const G1Affine sum = input_sum_.to_affine();
    if (sum.is_infinity()) return wrong_challenge("all its points are infinity");
    KeyContribution entry;
    entry.delta_after = after_.g1;
    entry.proof_g1 = {math::published_multiple(sum, inverse_.reveal()), sum};
    entry.transcript = transcript_.next(entry.proof_g1);
    entry.proof_g2 = math::published_multiple(hash_to_g2(entry.transcript), secret_.reveal());
    Proof proof{{}, hash_of(entry)};
    append_point(proof.bytes, after_.g2);
    append_key_contribution(proof.bytes, entry);
    return proof;
  }

 private:
  const KeyTranscript transcript_;
  base::Secret<math::Fr> secret_, inverse_;
  Delta after_;
  math::Fr rho_;
  std::vector<ByteRange> pieces_;
  math::G1 input_sum_ = math::G1::infinity();
};

}  // namespace

base::Result<std::unique_ptr<Contributor>> begin_key_contribution(
    const ContributorOptions& options) {
  // A key has fewer than 2^32 wires and 2^28 rows.
  constexpr std::uint64_t kMaxPoints = (std::uint64_t{1} << 32) + (1 << 28);
  const std::uint64_t count = options.start.point_bytes / sizeof(G1Affine);
  if (count * sizeof(G1Affine) != options.start.point_bytes || count > kMaxPoints) {
    return wrong_challenge("no key has points of its size");
  }
  const auto file = circom::Container::without_sections(circom::kZkeyFile);
  base::ByteView rest = options.head;
  if (rest.size() < sizeof(G1Affine) + sizeof(G2Affine)) return wrong_challenge("it is truncated");
  ZKP_TRY(const Delta delta, take_delta(file, rest));
  // The earlier contributions are only hashed. This one is as good whether they are valid or not.
  ZKP_TRY(const KeyContributions past,
          read_key_contributions(file, rest, circom::PointChecks::none));
  if (past.circuit_hash != options.start.hash) return wrong_challenge("it is for another circuit");
  ZKP_CHECK(check_delta(delta, past));
  return {std::make_unique<KeyContributor>(delta, past, options)};
}

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE
