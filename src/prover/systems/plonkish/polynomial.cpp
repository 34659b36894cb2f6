#include "prover/systems/plonkish/polynomial.h"

#include <algorithm>
#include <array>
#include <bit>

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {
namespace {

constexpr std::size_t kChunkLog2 = 10, kChunkSize = std::size_t{1} << kChunkLog2;

// Returns for each chunk the value at x of the polynomial whose coefficients start with that chunk,
// and a final 0. It repeatedly folds the upper half of a chunk onto the lower half, which suits the
// kernels better than Horner's rule.
Polynomial values_of_tails(Elements p, const Fr& x, const math::Kernels& kernels) {
  std::array<Fr, kChunkLog2 + 1> powers = {x};
  for (std::size_t i = 1; i < powers.size(); ++i) powers[i] = powers[i - 1].squared();
  Polynomial tails((p.size() + kChunkSize - 1) / kChunkSize + 1);
  math::parallel::for_chunks(p.size(), kChunkSize, [&](std::size_t begin, std::size_t end) {
    Polynomial folded(std::bit_ceil(end - begin));
    for (std::size_t i = begin; i < end; ++i) folded[i - begin] = p[i];
    for (std::size_t half = folded.size() / 2; half > 0; half /= 2) {
      const Fr& power = powers[static_cast<std::size_t>(std::countr_zero(half))];
      tables_of(kernels).fr.scale(&folded[half], &folded[half], &power, half);
      tables_of(kernels).fr.add(&folded[0], &folded[0], &folded[half], half);
    }
    tails[begin / kChunkSize] = folded[0];
  });
  for (std::size_t i = tails.size() - 1; i-- > 0;) tails[i] += tails[i + 1] * powers.back();
  return tails;
}

}  // namespace

Polynomial::Polynomial(std::size_t size) {
  constexpr std::size_t kLargeBytes = 4 << 20;
  if (size * sizeof(Fr) < kLargeBytes) {
    small_ = base::SecretVector<Fr>(size);
    elements_ = small_.reveal_mutable();
  } else {
    large_ = std::make_unique<base::LargeArray<Fr>>(size);
    elements_ = large_->values();
  }
}

Polynomial& Polynomial::operator=(Polynomial&& other) noexcept {
  small_ = std::move(other.small_);
  large_ = std::move(other.large_);
  elements_ = std::exchange(other.elements_, {});
  return *this;
}

void scale(Polynomial& p, const Fr& factor, const math::Kernels& kernels) {
  for_rows(p.size(), kernels,
           [&](const RowRange& rows) { (Block(rows, p) * factor).store(p.span()); });
}

std::size_t size_of(Interleaved parts) {
  return parts.size() * std::ranges::max(parts, {}, &Elements::size).size();
}

void add_multiple(Polynomial& sum, Interleaved p, const Fr& factor, const math::Kernels& kernels) {
  ZKP_ASSERT(size_of(p) <= sum.size());
  for (std::size_t i = 0; i < p.size(); ++i) {
    for_rows(p[i].size(), kernels, [&](const RowRange& rows) {
      const Block part(rows, p[i]);
      (Block(rows, sum, p.size(), i) + (factor.is_one() ? part : part * factor))
          .store(sum.span(), p.size(), i);
    });
  }
}

Fr evaluate(Elements p, const Fr& x, const math::Kernels& kernels) {
  return values_of_tails(p, x, kernels)[0];
}

// By Horner's rule, coefficient i is the value at x of p without its first i + 1 coefficients.
Polynomial quotient(Elements p, const Fr& x, const math::Kernels& kernels) {
  const Polynomial tails = values_of_tails(p, x, kernels);
  Polynomial q(p.size() - 1);
  math::parallel::for_chunks(q.size(), kChunkSize, [&](std::size_t begin, std::size_t end) {
    q[end - 1] = end - begin == kChunkSize ? tails[end / kChunkSize] : p[end];
    for (std::size_t i = end - 1; i > begin; --i) q[i - 1] = p[i] + q[i] * x;
  });
  return q;
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
