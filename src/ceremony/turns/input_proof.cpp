#include "ceremony/turns/input_proof.h"

#include <numeric>

#include "prover/math/msm/msm.h"
#include "prover/math/pairing/pairing.h"
#include "prover/math/parallel/loops.h"
#include "prover/tools/trusted_setup/groth16/delta.h"

namespace zkp::ceremony::turns::inline ZKP_CURVE {
namespace {

using math::Fr;

// The input proof of one contribution. It holds if e(s, delta) = e(sum of rho^i F_i, G2), where
// F_i are the points of the first key.
struct InputProof {
  std::size_t position;
  Fr rho;
  G1Affine s;
  G2Affine delta;
};

std::optional<InputProof> read_input_proof(const InputClaim& claim, const KeyContributions& all) {
  if (claim.position - 1 >= all.list.size() || claim.delta_g2.size() != sizeof(G2Affine)) return {};
  const KeyContribution& contribution = all.list[claim.position - 1];
  base::ByteView bytes = claim.delta_g2;
  const auto delta =
      circom::take_point<G2Affine>(circom::Container::without_sections(circom::kZkeyFile), bytes,
                                   circom::PointChecks::subgroup, "delta");
  if (!delta.ok() || !same_ratio({math::g1_generator(), contribution.delta_after},
                                 {math::g2_generator(), *delta})) {
    return {};
  }
  return InputProof{claim.position, input_weight(contribution.delta_after),
                    contribution.proof_g1.from, *delta};
}

// Sets weights[i] to the sum of factors[k] * rhos[k]^(first + i) over all k.
void combine_weights(std::span<const Fr> factors, std::span<const Fr> rhos, std::uint64_t first,
                     std::span<math::Uint256> weights, const Job& job) {
  constexpr std::size_t kWeightsPerTask = 2048;
  math::parallel::for_chunks(
      weights.size(), kWeightsPerTask, [&](std::size_t begin, std::size_t end) {
        std::vector<Fr> terms(rhos.size());
        for (std::size_t k = 0; k < terms.size(); ++k) {
          terms[k] = factors[k] * rhos[k].power(first + begin);
        }
        for (std::size_t i = begin; i < end && !job.stop.stop_requested(); ++i) {
          weights[i] = std::accumulate(terms.begin(), terms.end(), Fr::zero()).to_standard();
          math::kernels_for<Fr>(job.kernels)
              .multiply(terms.data(), terms.data(), rhos.data(), terms.size());
        }
      });
}

// Checks a random combination of the proofs, which takes one MSM however many they are.
// The points of the first key count without the dimension `lost`.
base::Result<bool> do_all_hold(std::span<const InputProof> proofs, const KeyPoints& first,
                               const std::optional<UnusedDimension>& lost, const Job& job,
                               const Pieces& pieces) {
  std::vector<Fr> factors, rhos;
  std::vector<math::PointPair> pairs;
  for (const InputProof& proof : proofs) {
    factors.push_back(Fr::random(job.random));
    rhos.push_back(proof.rho);
    pairs.push_back({(math::G1::from_affine(proof.s) * factors.back()).to_affine(), proof.delta});
  }
  auto sum = math::G1::infinity();
  ZKP_CHECK(first.read(circom::PointChecks::none, job, pieces,
                       [&](std::span<const G1Affine> points, std::uint64_t index) -> base::Status {
                         std::vector<math::Uint256> weights(points.size());
                         combine_weights(factors, rhos, index, weights, job);
                         ZKP_TRY(const math::G1 more,
                                 math::msm(points, weights, job.kernels, {.stop = job.stop}));
                         sum = sum + more;
                         return {};
                       }));
  if (lost) {
    Fr share = Fr::zero();  // Each term is a geometric sum of rho^(c + i) w^i.
    for (std::size_t k = 0; k < rhos.size(); ++k) {
      share = share + factors[k] * rhos[k].power(first.count_of(0)) *
                          (rhos[k].power(first.count_of(1)) - Fr::one()) *
                          (rhos[k] * lost->root - Fr::one()).inverse();
    }
    sum = sum + -(lost->mean * share);
  }
  pairs.push_back({-sum.to_affine(), math::g2_generator()});
  return math::pairing_product(pairs).is_one();
}

// Returns the proofs from the first one on that does not hold.
base::Result<std::span<const InputProof>> skip_right_ones(
    std::span<const InputProof> proofs, const KeyPoints& first,
    const std::optional<UnusedDimension>& lost, const Job& job, const Pieces& pieces) {
  if (proofs.empty()) return proofs;
  ZKP_TRY(const bool are_right, do_all_hold(proofs, first, lost, job, pieces));
  if (are_right) return proofs.last(0);
  std::span<const InputProof> suspects = proofs;
  while (suspects.size() > 1) {
    const auto half = suspects.first(suspects.size() / 2);
    ZKP_TRY(const bool is_later, do_all_hold(half, first, lost, job, pieces));
    suspects = is_later ? suspects.subspan(half.size()) : half;
  }
  return std::span(suspects.begin(), proofs.end());
}

}  // namespace

Fr input_weight(const G1Affine& delta_after) {
  Transcript hash;
  hash.add(base::as_bytes("zkp-network input proof 1"));
  hash.add_point(delta_after);
  return math::ChaCha(hash.finish()).draw_scalar();
}

base::Result<std::optional<std::size_t>> find_wrong_input(const Hosting::Keys& keys,
                                                          std::span<const InputClaim> claims,
                                                          const Job& job, const Pieces& pieces) {
  ZKP_TRY(const auto first_key, systems::groth16::ZkeyLayout::parse(keys.first));
  ZKP_TRY(const auto last_key, systems::groth16::ZkeyLayout::parse(keys.last));
  const KeyPoints first(keys.first, first_key), last(keys.last, last_key);
  ZKP_TRY(const Delta delta, read_delta(last_key));
  ZKP_TRY(const auto lost,
          check_divided(first, last, {math::g2_generator(), delta.g2}, job, pieces));

  ZKP_TRY(const KeyContributions all, read_key_contributions(last_key));
  std::vector<InputProof> proofs;
  for (const InputClaim& claim : claims) {
    const std::optional<InputProof> proof = read_input_proof(claim, all);
    if (!proof) return std::optional(claim.position);
    proofs.push_back(*proof);
  }
  ZKP_TRY(auto rest, skip_right_ones(proofs, first, std::nullopt, job, pieces));
  // Those who came after a contribution in bellman's format were given one dimension less.
  if (lost) {
    ZKP_TRY(rest, skip_right_ones(rest, first, lost, job, pieces));
  }
  return rest.empty() ? std::optional<std::size_t>() : rest.front().position;
}

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE
