#include "prover/systems/plonkish/polynomial.h"

#include <algorithm>
#include <array>

namespace zkp::prover::plonkish {
namespace {

// A division by X^k - c works on chunks of k * 2^kChunkLog coefficients.
constexpr std::size_t kChunkLog = 9;

// The remainder of one chunk is in the first k elements of the result. The upper half is folded
// onto the lower one again and again, which suits the kernels better than Horner's rule.
Polynomial fold(Elements chunk, const Binomial& divisor, const backend::FieldKernels<Fr>& kernels) {
  std::array<Fr, kChunkLog> powers = {divisor.constant};
  for (std::size_t i = 1; i < kChunkLog; ++i) powers[i] = powers[i - 1].squared();
  Polynomial folded(divisor.degree << kChunkLog);
  for (std::size_t i = 0; i < chunk.size(); ++i) folded[i] = chunk[i];
  for (std::size_t level = kChunkLog; level-- > 0;) {
    const std::size_t half = divisor.degree << level;
    if (half >= chunk.size()) continue;
    kernels.scale(&folded[half], &folded[half], &powers[level], half);
    kernels.add(&folded[0], &folded[0], &folded[half], half);
  }
  return folded;
}

// For each chunk, and one after the last: the k coefficients of the remainder of p without the
// chunks before it.
Polynomial remainders_of_tails(Elements p, const Binomial& divisor,
                               const backend::Kernels& kernels) {
  const std::size_t k = divisor.degree, chunk = k << kChunkLog;
  Polynomial tails(((p.size() + chunk - 1) / chunk + 1) * k);
  parallel::for_chunks(p.size(), chunk, [&](std::size_t begin, std::size_t end) {
    const Polynomial folded = fold(p.subspan(begin, end - begin), divisor, kernels.fr);
    std::copy_n(&folded[0], k, &tails[begin / chunk * k]);
  });
  const Fr step = divisor.constant.power(std::uint64_t{1} << kChunkLog);
  for (std::size_t i = tails.size() - k; i-- > 0;) tails[i] += tails[i + k] * step;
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

void scale(Polynomial& p, const Fr& factor, const backend::Kernels& kernels) {
  for_rows(p.size(), kernels, [&](const Rows& rows) { (Block(rows, p) * factor).store(p.span()); });
}

void add_multiple(Polynomial& sum, Elements p, const Fr& factor, const backend::Kernels& kernels) {
  ZKP_ASSERT(p.size() <= sum.size());
  for_rows(p.size(), kernels, [&](const Rows& rows) {
    (Block(rows, sum) + Block(rows, p) * factor).store(sum.span());
  });
}

// q[i] = p[i + k] + c q[i + k]. The top k coefficients for a chunk are the remainder of those above.
Polynomial quotient(Elements p, const Binomial& divisor, const backend::Kernels& kernels) {
  const std::size_t k = divisor.degree, chunk = k << kChunkLog;
  ZKP_ASSERT(p.size() >= k);
  const Polynomial tails = remainders_of_tails(p, divisor, kernels);
  Polynomial q(p.size() - k);
  parallel::for_chunks(q.size(), chunk, [&](std::size_t begin, std::size_t end) {
    const std::size_t top = begin + chunk - k;
    for (std::size_t i = end; i-- > begin;) {
      if (i >= top) {
        q[i] = tails[(begin / chunk + 1) * k + i - top];
      } else {
        q[i] = i + k < end ? p[i + k] + q[i + k] * divisor.constant : p[i + k];
      }
    }
  });
  return q;
}

Polynomial remainder(Elements p, const Binomial& divisor, const backend::Kernels& kernels) {
  const Polynomial tails = remainders_of_tails(p, divisor, kernels);
  Polynomial first(divisor.degree);
  std::copy_n(&tails[0], first.size(), &first[0]);
  return first;
}

Polynomial interleave(std::span<const Elements> parts) {
  constexpr std::size_t kChunk = 1024;
  const std::size_t longest = std::ranges::max(parts, {}, &Elements::size).size();
  Polynomial whole(longest * parts.size());
  parallel::for_chunks(longest, kChunk, [&](std::size_t begin, std::size_t end) {
    for (std::size_t part = 0; part < parts.size(); ++part) {
      for (std::size_t i = begin; i < std::min(end, parts[part].size()); ++i) {
        whole[i * parts.size() + part] = parts[part][i];
      }
    }
  });
  return whole;
}

}  // namespace zkp::prover::plonkish
