#include "prover/systems/plonkish/kzg.h"

#include <algorithm>
#include <vector>

#include "base/os/pages.h"
#include "prover/math/msm/runners/thread_runner.h"
#include "prover/math/pairing/pairing.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {
namespace {

// Writes the coefficients in standard form. REQUIRES: `scalars` holds size_of(parts) zeros.
void write_scalars(Interleaved parts, std::span<math::Uint256> scalars) {
  constexpr std::size_t kChunk = 4096;
  math::parallel::for_chunks(
      scalars.size() / parts.size(), kChunk, [&](std::size_t begin, std::size_t end) {
        for (std::size_t part = 0; part < parts.size(); ++part) {
          for (std::size_t i = begin; i < std::min(end, parts[part].size()); ++i) {
            scalars[i * parts.size() + part] = parts[part][i].to_standard();
          }
        }
      });
}

}  // namespace

// Let s be the sum of x^i powers[i] for a random x. If the powers are right, then s without its
// first term is tau x times s without its last term.
base::Result<bool> are_powers_of_tau(const ReferenceString& srs, const Job& job) {
  const std::size_t last = srs.powers.size() - 1;
  if (srs.powers[0] != math::g1_generator()) return false;
  const Fr x = Fr::random(job.random);
  const Powers powers_of_x(x, last + 1);
  Polynomial series(last + 1);
  for_rows(series.size(), job.kernels,
           [&](const RowRange& rows) { powers_of_x[rows].store(series.span()); });
  const Job quiet{.kernels = job.kernels, .random = job.random, .stop = job.stop};
  math::ThreadMsmRunner msms(job);
  Committer committer(srs, quiet, series.size(), msms);
  G1Affine sum;
  ZKP_CHECK(committer.commit(series, sum));
  committer.collect();
  const ScaledPoint without_last[] = {{sum, x}, {srs.powers[last], -(series[last] * x)}};
  const ScaledPoint without_first[] = {{sum, Fr::one()}, {srs.powers[0], -Fr::one()}};
  return is_tau_times(sum_of(without_last), sum_of(without_first), srs.tau);
}

base::Result<const UniformCommitments::Plan*> UniformCommitments::plan_for(
    base::UnalignedSpan<G1Affine> powers, const Job& job) const {
  std::unique_lock lock(mutex_);
  if (const auto found = by_size_.find(powers.size()); found != by_size_.end())
    return &found->second;
  lock.unlock();
  ZKP_TRY(Plan plan, Plan::plan(powers, job));
  lock.lock();
  return &by_size_.try_emplace(powers.size(), std::move(plan)).first->second;
}

base::Status Committer::commit(Interleaved parts, G1Affine& out) {
  const std::size_t size = size_of(parts);
  auto scalars = std::make_shared<base::LargeArray<math::Uint256>>(size);
  write_scalars(parts, scalars->values());
  const auto report = [this, size](double fraction) {
    meter_.add(fraction * static_cast<double>(size), "commitments");
  };
  math::G1& sum = pending_.emplace_back(math::G1::infinity(), &out).first;
  if (uniform_ != nullptr) {
    ZKP_TRY(const auto* plan, uniform_->plan_for(srs_.powers.subspan(0, size), job_));
    const auto seed = math::draw_mask_seed(job_.random);
    const auto scalar_of = [&](std::size_t i) -> const math::Uint256& {
      return scalars->values()[i];
    };
    ZKP_CHECK(plan->add_rest(sum, scalar_of, seed.reveal(), job_));
    auto masked = plan->masked_terms(sum, scalar_of, seed.reveal());
    scalars.reset();
    masked.on_progress = report;
    return msms_.add(masked);
  }
  return msms_.add({.sum = sum,
                    .points = srs_.powers.subspan(0, size),
                    .scalars = scalars->values(),
                    .on_progress = report,
                    .scalars_owner = scalars});
}

void Committer::collect() {
  for (const auto& [sum, out] : pending_) *out = sum.to_affine();
  pending_.clear();
}

G1Affine sum_of(std::span<const ScaledPoint> multiples) {
  std::vector<G1Affine> points;
  std::vector<math::Uint256> scalars;
  for (const auto& [point, factor] : multiples) {
    points.push_back(point);
    scalars.push_back(factor.to_standard());
  }
  return math::msm(points, scalars, math::portable_kernels()).value().to_affine();
}

bool is_tau_times(const G1Affine& point, const G1Affine& product, const G2Affine& tau) {
  const math::PointPair pairs[] = {{point, tau}, {-product, math::g2_generator()}};
  return math::pairing_product(pairs) == math::Fq12::one();
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
