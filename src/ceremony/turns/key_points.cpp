#include "ceremony/turns/key_points.h"

#include <bit>
#include <utility>

#include "prover/math/ntt/roots.h"
#include "prover/math/parallel/loops.h"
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

base::Result<math::G1> input_sum(std::span<const G1Affine> points, std::uint64_t first,
                                 const math::Fr& rho, const Job& job) {
  constexpr std::size_t kWeightsPerTask = 4096;
  std::vector<math::Uint256> weights(points.size());
  math::parallel::for_chunks(weights.size(), kWeightsPerTask,
                             [&](std::size_t begin, std::size_t end) {
                               math::Fr power = rho.power(first + begin);
                               for (std::size_t i = begin; i < end; ++i) {
                                 weights[i] = std::exchange(power, power * rho).to_standard();
                               }
                             });
  return math::msm(points, weights, job.kernels, {.stop = job.stop});
}

base::Result<UnusedDimension> UnusedDimension::of(const KeyPoints& points, const Job& job,
                                                  const Pieces& pieces) {
  const std::size_t c_count = points.count_of(0), n = points.count_of(1);
  const math::Fr root = math::root_of_order(static_cast<std::size_t>(std::countr_zero(n)));
  auto sum = math::G1::infinity();
  ZKP_CHECK(points.read(circom::PointChecks::none, job, pieces,
                        [&](std::span<const G1Affine> some, std::uint64_t first) -> base::Status {
                          if (first < c_count) return {};
                          ZKP_TRY(const math::G1 more,
                                  input_sum(some, first - c_count, root.inverse(), job));
                          sum = sum + more;
                          return {};
                        }));
  return UnusedDimension{root, sum * math::Fr::from_u64(n).inverse()};
}

base::Result<std::optional<UnusedDimension>> check_divided(const KeyPoints& before,
                                                           const KeyPoints& after,
                                                           const Multiplication<G2Affine>& delta,
                                                           const Job& job, const Pieces& pieces) {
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
  if (same_ratio({sum_after, sum_before}, delta)) return std::optional<UnusedDimension>();

  ZKP_TRY(const UnusedDimension unused, UnusedDimension::of(before, job, pieces));
  Weights weights(seed);
  math::Fr share = math::Fr::zero(), power = math::Fr::one();
  ZKP_CHECK(before.read(circom::PointChecks::none, job, pieces,
                        [&](std::span<const G1Affine> points, std::uint64_t first) -> base::Status {
                          for (const math::Uint256& weight :
                               random_weights(points.size(), weights)) {
                            if (first < before.count_of(0)) break;
                            share = share + math::Fr::from_standard(weight) * power;
                            power = power * unused.root;
                          }
                          return {};
                        }));
  const G1Affine rest = (-(unused.mean * share) + sum_before).to_affine();
  if (!same_ratio({sum_after, rest}, delta)) return wrong;
  return std::optional(unused);
}

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE
