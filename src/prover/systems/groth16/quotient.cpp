#include "prover/systems/groth16/quotient.h"

#include <atomic>
#include <bit>

#include "base/os/large_vector.h"
#include "prover/parallel/loops.h"
#include "prover/poly/domain.h"

namespace zkp::prover::groth16 {
namespace {

using base::Error;
using base::ErrorCode;
using field::Limbs;

constexpr std::size_t kChunk = 4096;  // rows, which take some 100 µs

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

// Multiplies rows of A and B by the witness. Copies the terms to arrays, which the backend can
// multiply.
class RowEvaluator {
 public:
  RowEvaluator(base::UnalignedSpan<KeyTerm> terms, std::span<const Limbs> witness,
               const backend::Kernels& kernels)
      : terms_(terms),
        witness_(witness),
        kernels_(kernels),
        coefficients_(kTerms),
        products_(kTerms) {}

  // values[0][i] += row begin + i of A times the witness, and values[1][i] that of B. `next` is the
  // first term of row begin.
  // Returns false if a term is not in its matrix. This happens only if the file was changed since
  // it was read.
  bool add_rows(std::size_t begin, const std::span<Fr> (&values)[2], std::size_t next) {
    std::array<Fr*, kTerms> sums;
    const std::size_t row_count = values[0].size();
    while (true) {
      std::size_t count = 0;
      const std::span<Fr> products = products_.reveal_mutable();
      for (; count < kTerms && next < terms_.size(); ++count, ++next) {
        const KeyTerm term = terms_[next];
        if (term.row >= begin + row_count) break;
        if (term.row < begin || term.matrix > 1 || term.wire >= witness_.size()) return false;
        sums[count] = &values[term.matrix][term.row - begin];
        coefficients_[count].limb = std::bit_cast<Limbs>(term.coefficient_r2);
        products[count].limb = witness_[term.wire];
      }
      if (count == 0) return true;
      kernels_.fr.multiply(products.data(), coefficients_.data(), products.data(), count);
      for (std::size_t i = 0; i < count; ++i) *sums[i] += products[i];
    }
  }

 private:
  static constexpr std::size_t kTerms = 512;

  base::UnalignedSpan<KeyTerm> terms_;
  std::span<const Limbs> witness_;
  const backend::Kernels& kernels_;
  std::vector<Fr> coefficients_;
  base::SecretVector<Fr> products_;
};

// The index of the first term that is not in an earlier row.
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

}  // namespace

base::Result<RowValues> evaluate_rows(const ProvingKeyView& key, const circuit::Witness& witness,
                                      const backend::Kernels& kernels, std::stop_token stop) {
  const std::size_t size = key.domain_size();
  RowValues rows;
  const auto allocate = [size](base::SecretVector<Fr>& values) {
    values = base::SecretVector<Fr>(base::large_vector<Fr>(size));
  };
  parallel::invoke([&] { allocate(rows.a); }, [&] { allocate(rows.b); }, [&] { allocate(rows.c); });
  // After an exception in another part of the proof, tbb leaves out tasks.
  for (const auto* values : {&rows.a, &rows.b, &rows.c}) {
    if (values->size() != size) return cancelled();
  }
  const std::span<Fr> a = rows.a.reveal_mutable();
  const std::span<Fr> b = rows.b.reveal_mutable();
  const std::span<Fr> c = rows.c.reveal_mutable();
  std::atomic<bool> changed = false;
  ZKP_CHECK(for_rows(size, stop, [&](std::size_t begin, std::size_t end) {
    const std::size_t count = end - begin;
    const std::span<Fr> values[] = {a.subspan(begin, count), b.subspan(begin, count)};
    RowEvaluator evaluator(key.terms, witness.reveal(), kernels);
    if (!evaluator.add_rows(begin, values, first_term_of(begin, key.terms))) changed = true;
    kernels.fr.multiply(&c[begin], &a[begin], &b[begin], count);
  }));
  if (changed) return Error{ErrorCode::data_loss, "the proving key was changed while it was used"};
  return rows;
}

base::Result<base::SecretVector<Fr>> quotient_values(RowValues rows, std::uint32_t domain_log,
                                                     const backend::Kernels& kernels,
                                                     std::stop_token stop) {
  const std::span<Fr> a = rows.a.reveal_mutable();
  const std::span<Fr> b = rows.b.reveal_mutable();
  const std::span<Fr> c = rows.c.reveal_mutable();
  const poly::Domain domain(domain_log, kernels);
  for (const std::span<Fr> values : {a, b, c}) ZKP_CHECK(domain.to_odd_coset(values, stop));

  // The quotient replaces a, which saves the memory of another array.
  ZKP_CHECK(for_rows(a.size(), stop, [&](std::size_t begin, std::size_t end) {
    const std::size_t count = end - begin;
    base::SecretVector<Limbs> out(count);
    domain.multiply_subtract(a.subspan(begin, count), b.subspan(begin, count),
                             c.subspan(begin, count), out.reveal_mutable());
    std::ranges::transform(out.reveal(), a.subspan(begin, count).begin(),
                           [](const Limbs& limbs) { return Fr{limbs}; });
  }));
  return std::move(rows.a);
}

}  // namespace zkp::prover::groth16
