#include "prover/systems/groth16/quotient.h"

#include <atomic>
#include <bit>
#include <utility>

#include "base/os/large_pages.h"
#include "prover/math/msm/msm_scalars.h"
#include "prover/math/ntt/domain.h"
#include "prover/math/ntt/roots.h"
#include "prover/math/parallel/loops.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;
using math::Uint256;

constexpr std::size_t kChunk = 4096;  // This many rows take about 100 µs.

Error cancelled() { return {ErrorCode::cancelled, "the proof was cancelled"}; }

// Calls work(begin, end) for chunks of [0, count), until a stop request.
template <class Work>
base::Status for_rows(std::size_t count, const std::stop_token& stop, const Work& work) {
  math::parallel::for_chunks(count, kChunk, [&](std::size_t begin, std::size_t end) {
    if (!stop.stop_requested()) work(begin, end);
  });
  if (stop.stop_requested()) return cancelled();
  return {};
}

// Multiplies rows of A and B by their factors, copying the terms to arrays for the backend.
class RowEvaluator {
 public:
  RowEvaluator(base::UnalignedSpan<KeyTerm> terms, const RowFactors& factors,
               const math::Kernels& kernels)
      : terms_(terms),
        factors_{factors.a, factors.b},
        keeps_zeros_(factors.skips_zeros ? 0 : 1),
        kernels_(kernels),
        coefficients_(kTerms),
        products_(kTerms) {}

  // Adds row begin + i of A times its factor to values[0][i], and likewise for B and values[1][i].
  // `next` is the index of the first term of row `begin`. Returns false if a term is outside its
  // matrix, which happens only if the file has changed since it was read.
  bool add_rows(std::size_t begin, const std::span<Fr> (&values)[2], std::size_t next) {
    struct Product {
      std::size_t term;
      const Uint256* value;
      Fr* sum;
    };
    std::array<Product, kTerms> found;
    const std::size_t row_count = values[0].size(), wire_count = factors_[0].size();
    const std::span<Fr> products = products_.reveal_mutable();
    while (true) {
      std::size_t count = 0;
      for (; count < kTerms && next < terms_.size(); ++next) {
        const KeyTerm term = terms_[next];
        if (term.row >= begin + row_count) break;
        if (term.row < begin || term.matrix > 1 || term.wire >= wire_count) return false;
        const Uint256& value = factors_[term.matrix][term.wire];
        found[count] = {next, &value, &values[term.matrix][term.row - begin]};
        // There is no branch, because bits are 0 at random.
        count += unsigned{!Fr{value}.is_zero()} | keeps_zeros_;
      }
      if (count == 0) return true;
      for (std::size_t i = 0; i < count; ++i) {
        coefficients_[i].limb = std::bit_cast<Uint256>(terms_[found[i].term].coefficient_r2);
        products[i].limb = *found[i].value;
      }
      tables_of(kernels_).fr.multiply(products.data(), coefficients_.data(), products.data(),
                                      count);
      for (std::size_t i = 0; i < count; ++i) *found[i].sum += products[i];
    }
  }

 private:
  static constexpr std::size_t kTerms = 512;

  base::UnalignedSpan<KeyTerm> terms_;
  std::span<const Uint256> factors_[2];
  unsigned keeps_zeros_;
  const math::Kernels& kernels_;
  std::vector<Fr> coefficients_;
  base::SecretVector<Fr> products_;
};

// Returns the index of the first term that is not in an earlier row.
std::size_t first_term_of(std::size_t row, base::UnalignedSpan<KeyTerm> terms) {
  std::size_t first = 0, end = terms.size();
  while (first < end) {
    const std::size_t middle = first + (end - first) / 2;
    if (terms[middle].row < row) {
      first = middle + 1;
    } else {
      end = middle;
    }
  }
  return first;
}

// A Montgomery multiplication by this converts to standard form.
constexpr Fr kToStandard{{1, 0, 0, 0}};

std::span<const Uint256> limbs_of(const base::SecretVector<Fr>& values) {
  static_assert(sizeof(Fr) == sizeof(Uint256));
  return {reinterpret_cast<const Uint256*>(values.reveal().data()), values.size()};
}

base::SecretVector<Fr> zero_rows(std::size_t count) {
  return base::SecretVector<Fr>(base::large_vector<Fr>(count));
}

// Replaces rows.a by the values of a b - c on the odd coset, where c interpolates the products.
base::Status quotient_on_coset(RowValues& rows, const math::Domain& domain,
                               const math::Kernels& kernels, const std::stop_token& stop) {
  base::SecretVector<Fr> products = zero_rows(domain.size());
  const std::span<Fr> a = rows.a.reveal_mutable();
  const std::span<Fr> b = rows.b.reveal_mutable();
  const std::span<Fr> c = products.reveal_mutable();
  ZKP_CHECK(for_rows(a.size(), stop, [&](std::size_t begin, std::size_t end) {
    tables_of(kernels).fr.multiply(&c[begin], &a[begin], &b[begin], end - begin);
  }));
  for (const std::span<Fr> values : {a, b, c}) ZKP_CHECK(domain.to_odd_coset(values, stop));
  return for_rows(a.size(), stop, [&](std::size_t begin, std::size_t end) {
    const std::size_t count = end - begin;
    base::SecretVector<Uint256> out(count);
    domain.multiply_subtract(a.subspan(begin, count), b.subspan(begin, count),
                             c.subspan(begin, count), out.reveal_mutable());
    std::ranges::transform(out.reveal(), a.subspan(begin, count).begin(),
                           [](const Uint256& limbs) { return Fr{limbs}; });
  });
}

// Replaces the values of a b - c on the odd coset by the coefficients of the quotient. X^n - 1 is
// -2 on that coset. The steps are linear, so the values stay in standard form.
base::Status to_coefficients(std::span<Fr> values, const math::Domain& domain,
                             const math::Kernels& kernels, const std::stop_token& stop) {
  ZKP_CHECK(domain.inverse(values, stop));
  const auto log_size = static_cast<std::size_t>(std::countr_zero(values.size()));
  const Fr step = math::root_of_order(log_size + 1).inverse(), scale = -Fr::from_u64(2).inverse();
  return for_rows(values.size(), stop, [&](std::size_t begin, std::size_t end) {
    std::vector<Fr> factors(end - begin, scale * step.power(begin));
    for (std::size_t i = 1; i < factors.size(); ++i) factors[i] = factors[i - 1] * step;
    tables_of(kernels).fr.multiply(&values[begin], &values[begin], factors.data(), end - begin);
  });
}

// A copy of the rows of one chunk in which a or b is not 0, or of all its rows.
class UsedRows {
 public:
  UsedRows() = default;
  UsedRows(std::span<const Fr> a, std::span<const Fr> b, bool skips_zeros) : rows_(a.size()) {
    std::size_t count = 0;
    for (std::size_t row = 0; row < a.size(); ++row) {
      rows_.reveal_mutable()[count] = static_cast<std::uint16_t>(row);
      count += unsigned{!a[row].is_zero()} | unsigned{!b[row].is_zero()} | unsigned{!skips_zeros};
    }
    count_ = count;
    a_ = gather(a);
    b_ = gather(b);
  }

  // Takes the chunk's values of X a' and X b'. Replaces the first by the values of X (a b)', and
  // the second by those of a b if they are wanted. The results are in standard form.
  void multiply(std::span<Fr> first, std::span<Fr> second, bool wants_products,
                const math::kernels::FieldKernels<Fr>& fr) {
    base::SecretVector<Fr> left = gather(first), right = gather(second);
    Fr *const x = left.reveal_mutable().data(), *const y = right.reveal_mutable().data();
    const Fr *const a = a_.reveal().data(), *const b = b_.reveal().data();
    fr.multiply(x, x, b, count_);
    fr.multiply(y, y, a, count_);
    fr.add(x, x, y, count_);
    fr.scale(x, x, &kToStandard, count_);
    scatter(left.reveal(), first);
    if (!wants_products) return;
    fr.multiply(y, a, b, count_);
    fr.scale(y, y, &kToStandard, count_);
    scatter(right.reveal(), second);
  }

 private:
  static_assert(kChunk <= 1 << 16);

  [[nodiscard]] base::SecretVector<Fr> gather(std::span<const Fr> all) const {
    base::SecretVector<Fr> used(count_);
    for (std::size_t i = 0; i < count_; ++i) used.reveal_mutable()[i] = all[rows_.reveal()[i]];
    return used;
  }
  void scatter(std::span<const Fr> used, std::span<Fr> all) const {
    std::ranges::fill(all, Fr::zero());
    for (std::size_t i = 0; i < count_; ++i) all[rows_.reveal()[i]] = used[i];
  }

  base::SecretVector<std::uint16_t> rows_;
  std::size_t count_ = 0;
  base::SecretVector<Fr> a_, b_;
};

// Replaces rows.a by the values of X (a b)' = (X a') b + a (X b') on the domain, and rows.b by
// those of a b if they are wanted.
base::Status derivative_of_product(RowValues& rows, bool wants_products, const math::Domain& domain,
                                   const math::Kernels& kernels, const std::stop_token& stop) {
  const std::span<Fr> a = rows.a.reveal_mutable();
  const std::span<Fr> b = rows.b.reveal_mutable();
  std::vector<UsedRows> used((a.size() + kChunk - 1) / kChunk);
  ZKP_CHECK(for_rows(a.size(), stop, [&](std::size_t begin, std::size_t end) {
    used[begin / kChunk] = {a.subspan(begin, end - begin), b.subspan(begin, end - begin),
                            rows.skips_zeros};
  }));
  for (const std::span<Fr> values : {a, b}) ZKP_CHECK(domain.to_derivative(values, stop));
  return for_rows(a.size(), stop, [&](std::size_t begin, std::size_t end) {
    std::exchange(used[begin / kChunk], {})
        .multiply(a.subspan(begin, end - begin), b.subspan(begin, end - begin), wants_products,
                  tables_of(kernels).fr);
  });
}

}  // namespace

base::Result<RowValues> evaluate_rows(const ProvingKeyView& key, const RowFactors& factors,
                                      const math::Kernels& kernels, std::stop_token stop) {
  ZKP_ASSERT(factors.a.size() == key.wire_count && factors.b.size() == key.wire_count);
  const std::size_t size = key.domain_size();
  RowValues rows;
  rows.skips_zeros = factors.skips_zeros;
  math::parallel::invoke([&] { rows.a = zero_rows(size); }, [&] { rows.b = zero_rows(size); });
  // After an exception in another part of the proof, oneTBB skips tasks.
  if (rows.a.size() != size || rows.b.size() != size) return cancelled();
  std::atomic<bool> changed = false;
  ZKP_CHECK(for_rows(size, stop, [&](std::size_t begin, std::size_t end) {
    const std::span<Fr> values[] = {rows.a.reveal_mutable().subspan(begin, end - begin),
                                    rows.b.reveal_mutable().subspan(begin, end - begin)};
    RowEvaluator evaluator(key.terms, factors, kernels);
    if (!evaluator.add_rows(begin, values, first_term_of(begin, key.terms))) changed = true;
  }));
  if (changed) return key_was_changed();
  return rows;
}

std::size_t count_long_products(const RowValues& rows, const math::Kernels& kernels) {
  std::atomic<std::size_t> count = 0;
  math::parallel::for_chunks(rows.a.size(), kChunk, [&](std::size_t begin, std::size_t end) {
    base::SecretVector<Fr> products(end - begin);
    Fr* const c = products.reveal_mutable().data();
    tables_of(kernels).fr.multiply(c, &rows.a.reveal()[begin], &rows.b.reveal()[begin],
                                   end - begin);
    tables_of(kernels).fr.scale(c, c, &kToStandard, end - begin);
    count += static_cast<std::size_t>(std::ranges::count_if(
        products.reveal(), [](const Fr& value) { return math::signed_of(value.limb).bits > 64; }));
  });
  return count;
}

std::span<const Uint256> QuotientValues::quotient() const { return limbs_of(stored_quotient); }
std::span<const Uint256> QuotientValues::products() const { return limbs_of(stored_products); }

base::Result<QuotientValues> quotient_values(RowValues rows, Quotient kind, QuotientBasis basis,
                                             const math::Kernels& kernels, std::stop_token stop) {
  const math::Domain domain(static_cast<std::size_t>(std::countr_zero(rows.a.size())), kernels);
  const bool has_products = kind == Quotient::domain;
  ZKP_CHECK(kind == Quotient::coset
                ? quotient_on_coset(rows, domain, kernels, stop)
                : derivative_of_product(rows, has_products, domain, kernels, stop));
  if (kind == Quotient::coset && basis == QuotientBasis::powers)
    ZKP_CHECK(to_coefficients(rows.a.reveal_mutable(), domain, kernels, stop));
  return QuotientValues{std::move(rows.a),
                        has_products ? std::move(rows.b) : base::SecretVector<Fr>()};
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
