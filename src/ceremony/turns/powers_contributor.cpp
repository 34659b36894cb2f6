// Makes the response to a challenge of phase 1. It needs no input proof: the powers have no
// redundant entry, so a coordinator that replaces a point cannot make a valid file of the response.
#include <cstring>

#include "base/size.h"
#include "ceremony/turns/contributors.h"
#include "prover/tools/trusted_setup/powers/contribute.h"
#include "prover/tools/trusted_setup/powers/exchange.h"
#include "prover/tools/trusted_setup/powers_contributions.h"

namespace zkp::ceremony::turns::inline ZKP_CURVE {
namespace {

class PowersContributor final : public Contributor {
 public:
  PowersContributor(std::uint32_t power, const TranscriptHash& challenge,
                    const ContributorOptions& options)
      : power_(power) {
    math::ChaCha generator(options.seed.reveal());
    key_ = draw_key(generator, challenge);
    response_.add(challenge);
    static_cast<void>(
        for_each_section(power, [&]<class Params>(const PowersSection<Params>& section) {
          constexpr std::size_t kPointBytes = sizeof(math::AffinePoint<Params>);
          append_pieces(pieces_, section.size_bytes(),
                        options.max_piece_bytes / kPointBytes * kPointBytes);
          return base::Status();
        }));
  }

  [[nodiscard]] std::span<const ByteRange> pieces() const override { return pieces_; }

  // The summary is what the hash of the response covers: the new points, compressed.
  base::Result<base::Bytes> multiply(std::size_t piece, std::span<std::uint8_t> bytes,
                                     const Job& job) const override {
    ZKP_ASSERT(bytes.size() == pieces_.at(piece).size);
    base::Bytes summary;
    std::uint64_t section_end = 0;
    const auto multiply_if_inside =
        [&]<class Params>(const PowersSection<Params>& section) -> base::Status {
      using Point = math::AffinePoint<Params>;
      const std::uint64_t offset = pieces_[piece].offset;
      const std::uint64_t start = std::exchange(section_end, section_end + section.size_bytes());
      if (offset < start || offset >= section_end) return {};
      const std::size_t first = base::to_size((offset - start) / sizeof(Point));
      ZKP_TRY(
          std::vector<Point> points,
          circom::read_points<Point>(circom::Container::without_sections(circom::kPtauFile), bytes,
                                     circom::PointChecks::subgroup, section.name, first));
      if (std::ranges::any_of(points, &Point::is_infinity)) {
        return wrong_challenge("one of its points is infinity");
      }
      ZKP_CHECK(powers::multiply<Params>(key_, section, first, points, {job.kernels, job.stop}));
      std::memcpy(bytes.data(), points.data(), bytes.size());
      summary = powers::encode<Params>(points, powers::Form::compressed);
      return {};
    };
    ZKP_CHECK(for_each_section(power_, multiply_if_inside));
    return summary;
  }

  void add(base::ByteView summary) override { response_.add(summary); }

  base::Result<Proof> finish() const override {
    Proof proof{uncompressed_proofs(key_.proofs), {}};
    Transcript response = response_;
    response.add(proof.bytes);
    proof.hash = response.finish();
    return proof;
  }

 private:
  const std::uint32_t power_;
  ContributorKey key_;
  Transcript response_;
  std::vector<ByteRange> pieces_;
};

}  // namespace

base::Result<std::unique_ptr<Contributor>> begin_powers_contribution(
    const ContributorOptions& options) {
  TranscriptHash challenge;
  if (options.head.size() != 4 + challenge.size()) return wrong_challenge("it has a wrong size");
  const auto power = base::load_le<std::uint32_t>(options.head.data());
  if (power < 1 || power > kMaxPower || first_challenge(power) != options.start.hash ||
      powers_bytes(power) != options.start.point_bytes) {
    return wrong_challenge("it is for another power");
  }
  std::ranges::copy(options.head.last(challenge.size()), challenge.begin());
  return {std::make_unique<PowersContributor>(power, challenge, options)};
}

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE
