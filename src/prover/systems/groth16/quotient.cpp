#include "prover/systems/groth16/quotient.h"

#include <atomic>
#include <bit>

#include "base/os/large_vector.h"
#include "prover/curve/msm_scalars.h"
#include "prover/parallel/loops.h"
#include "prover/poly/domain.h"

namespace zkp::prover::groth16::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;
using field::Uint256;

constexpr std::size_t kChunk = 4096;  // This many rows take about 100 µs.

Error cancelled() { return {ErrorCode::cancelled, "the proof was cancelled"}; }

// Calls work(begin, end) for chunks of [0, count), until a stop request.
template <class Work>
base::Status for_rows(std::size_t count, const std::stop_token& stop, const Work& work) {
  parallel::for_chunks(count, kChunk, [&](std::size_t begin, std::size_t end) {
    if (!stop.stop_requested()) work(begin, end);
  });
  if (stop.stop_requested()) return cancelled();
  return {};
}

// Multiplies rows of A and B by the witness, copying the terms to arrays that the backend can take.
class RowEvaluator {
 public:
  RowEvaluator(base::UnalignedSpan<KeyTerm> terms, std::span<const Uint256> witness,
               const backend::Kernels& kernels)
      : terms_(terms),
        witness_(witness),
        kernels_(kernels),
        coefficients_(kTerms),
        products_(kTerms) {}

  // Adds row begin + i of A times the witness to values[0][i], and likewise for B and values[1][i].
  // `next` is the index of the first term of row `begin`. Returns false if a term is outside its
  // matrix, which happens only if the file has changed since it was read.
  bool add_rows(std::size_t begin, const std::span<Fr> (&values)[2], std::size_t next) {
    std::array<Fr*, kTerms> sums;
    const std::size_t row_count = values[0].size();
    while (true) {
      std::size_t count = 0;
      const std::span<Fr> products = products_.reveal_mutable();
      for (; count < kTerms && next < terms_.size(); ++next) {
        const KeyTerm term = terms_[next];
        if (term.row >= begin + row_count) break;
        if (term.row < begin || term.matrix > 1 || term.wire >= witness_.size()) return false;
        sums[count] = &values[term.matrix][term.row - begin];
        coefficients_[count].limb = std::bit_cast<Uint256>(term.coefficient_r2);
        products[count].limb = witness_[term.wire];
        count += products[count].is_zero() ? 0U : 1U;  // Skip zeros: half of all bits are 0.
      }
      if (count == 0) return true;
      tables_of(kernels_).fr.multiply(products.data(), coefficients_.data(), products.data(),
                                      count);
      for (std::size_t i = 0; i < count; ++i) *sums[i] += products[i];
    }
  }

 private:
  static constexpr std::size_t kTerms = 512;

  base::UnalignedSpan<KeyTerm> terms_;
  std::span<const Uint256> witness_;
  const backend::Kernels& kernels_;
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

// Replaces rows.a by the values of a b - c on the odd coset, where c interpolates the products.
base::Status quotient_on_coset(RowValues& rows, const poly::Domain& domain,
                               const std::stop_token& stop) {
  const std::span<Fr> a = rows.a.reveal_mutable();
  const std::span<Fr> b = rows.b.reveal_mutable();
  const std::span<Fr> c = rows.products.reveal_mutable();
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

// Replaces rows.a by the values of X (a b)' = (X a') b + a (X b') on the domain.
base::Status derivative_of_product(RowValues& rows, const poly::Domain& domain,
                                   const backend::Kernels& kernels, const std::stop_token& stop) {
  const std::span<Fr> a = rows.a.reveal_mutable();
  const std::span<Fr> b = rows.b.reveal_mutable();
  const std::span<Fr> first = rows.products.reveal_mutable();
  std::ranges::copy(a, first.begin());
  ZKP_CHECK(domain.to_derivative(first, stop));
  ZKP_CHECK(for_rows(a.size(), stop, [&](std::size_t begin, std::size_t end) {
    tables_of(kernels).fr.multiply(&first[begin], &first[begin], &b[begin], end - begin);
  }));
  ZKP_CHECK(domain.to_derivative(b, stop));
  return for_rows(a.size(), stop, [&](std::size_t begin, std::size_t end) {
    tables_of(kernels).fr.multiply(&a[begin], &a[begin], &b[begin], end - begin);
    tables_of(kernels).fr.add(&a[begin], &a[begin], &first[begin], end - begin);
    tables_of(kernels).fr.scale(&a[begin], &a[begin], &kToStandard, end - begin);
  });
}

}  // namespace

base::Result<RowValues> evaluate_rows(const ProvingKeyView& key, const circuit::Witness& witness,
                                      const backend::Kernels& kernels, std::stop_token stop) {
  const std::size_t size = key.domain_size();
  RowValues rows;
  const auto allocate = [size](base::SecretVector<Fr>& values) {
    values = base::SecretVector<Fr>(base::large_vector<Fr>(size));
  };
  parallel::invoke([&] { allocate(rows.a); }, [&] { allocate(rows.b); },
                   [&] { allocate(rows.products); });
  // After an exception in another part of the proof, oneTBB skips tasks.
  for (const auto* values : {&rows.a, &rows.b, &rows.products}) {
    if (values->size() != size) return cancelled();
  }
  const std::span<Fr> a = rows.a.reveal_mutable();
  const std::span<Fr> b = rows.b.reveal_mutable();
  const std::span<Fr> c = rows.products.reveal_mutable();
  std::atomic<bool> changed = false;
  ZKP_CHECK(for_rows(size, stop, [&](std::size_t begin, std::size_t end) {
    const std::size_t count = end - begin;
    const std::span<Fr> values[] = {a.subspan(begin, count), b.subspan(begin, count)};
    RowEvaluator evaluator(key.terms, witness.reveal(), kernels);
    if (!evaluator.add_rows(begin, values, first_term_of(begin, key.terms))) changed = true;
    tables_of(kernels).fr.multiply(&c[begin], &a[begin], &b[begin], count);
  }));
  if (changed) return Error{ErrorCode::data_loss, "the proving key was changed while it was used"};
  return rows;
}

std::size_t count_long(std::span<const Fr> values) {
  return static_cast<std::size_t>(std::ranges::count_if(values, [](const Fr& value) {
    return !value.is_zero() && curve::signed_of(value.to_standard()).bits > 64;
  }));
}

std::span<const Uint256> QuotientValues::quotient() const { return limbs_of(stored_quotient); }
std::span<const Uint256> QuotientValues::products() const { return limbs_of(stored_products); }

base::Result<QuotientValues> quotient_values(RowValues rows, Quotient kind,
                                             const backend::Kernels& kernels,
                                             std::stop_token stop) {
  const poly::Domain domain(static_cast<std::size_t>(std::countr_zero(rows.a.size())), kernels);
  if (kind == Quotient::coset) {
    ZKP_CHECK(quotient_on_coset(rows, domain, stop));
    return QuotientValues{std::move(rows.a), {}};
  }
  QuotientValues values;
  if (kind == Quotient::domain) {
    values.stored_products = base::SecretVector<Fr>::copy_of(rows.products.reveal());
    const std::span<Fr> products = values.stored_products.reveal_mutable();
    tables_of(kernels).fr.scale(products.data(), products.data(), &kToStandard, products.size());
  }
  ZKP_CHECK(derivative_of_product(rows, domain, kernels, stop));
  values.stored_quotient = std::move(rows.a);
  return values;
}

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
