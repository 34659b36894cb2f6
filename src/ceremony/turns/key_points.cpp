#include "ceremony/turns/key_points.h"

#include "prover/tools/trusted_setup/combination.h"
#include "prover/tools/trusted_setup/pieces.h"

namespace zkp::ceremony::turns::inline ZKP_CURVE {

base::Status KeyPoints::read(circom::PointChecks checks, const Job& job, const Pieces& pieces,
                             const Visit& visit) const {
  const PieceReader reader(whole, pieces, job);
  const auto file = circom::Container::without_sections(circom::kZkeyFile);
  // An MSM of fewer points would cost more for each of them.
  const std::size_t count = std::min<std::size_t>(pieces.max_bytes / sizeof(G1Affine), 1 << 17);
  std::uint64_t before = 0;
  for (const auto& [part, name] : {std::pair(parts[0], "C"), std::pair(parts[1], "H")}) {
    ZKP_CHECK(reader.read_items(part, sizeof(G1Affine), count,
                                [&](base::ByteView piece, std::size_t first) -> base::Status {
                                  ZKP_TRY(const auto points, circom::read_points<G1Affine>(
                                                                 file, piece, checks, name, first));
                                  return visit(points, before + first);
                                }));
    before += part.size() / sizeof(G1Affine);
  }
  return {};
}

base::Status check_divided(const KeyPoints& before, const KeyPoints& after,
                           const Multiplication<G2Affine>& delta, const Job& job,
                           const Pieces& pieces) {
  const base::Error wrong = invalid_key("a point of C or H was not divided by delta's secret");
  if (before.parts[0].size() != after.parts[0].size() ||
      before.parts[1].size() != after.parts[1].size()) {
    return wrong;
  }
  // Both lists get the same weights, because each has a generator with the same seed.
  class Weights final : public base::Random {
   public:
    explicit Weights(base::ByteView seed) : generator_(seed) {}
    void fill(std::span<std::uint8_t> out) override {
      for (std::size_t i = 0; i < out.size(); i += 4)
        base::store_le(&out[i], generator_.next_u32());
    }

   private:
    math::ChaCha generator_;
  };
  std::array<std::uint8_t, math::ChaCha::kSeedBytes> seed{};
  job.random.fill(seed);
  const auto sum_of = [&](const KeyPoints& list,
                          circom::PointChecks checks) -> base::Result<G1Affine> {
    Weights weights(seed);
    auto sum = math::G1::infinity();
    ZKP_CHECK(list.read(
        checks, job, pieces, [&](std::span<const G1Affine> points, std::uint64_t) -> base::Status {
          ZKP_TRY(const G1Affine more,
                  affine_msm<math::G1Params>(points, random_weights(points.size(), weights), job));
          sum = sum + more;
          return {};
        }));
    return sum.to_affine();
  };
  ZKP_TRY(const G1Affine sum_after, sum_of(after, circom::PointChecks::subgroup));
  ZKP_TRY(const G1Affine sum_before, sum_of(before, circom::PointChecks::none));
  return same_ratio({sum_after, sum_before}, delta) ? base::Status() : wrong;
}

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE
