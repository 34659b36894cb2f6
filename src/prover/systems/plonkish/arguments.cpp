#include "prover/systems/plonkish/arguments.h"

#include <utility>

#include "prover/math/field/secrets.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {
namespace {

// Replaces numerators[i] by the product of numerators[j] / denominators[j] for all j < i.
void accumulate_ratios(Polynomial& numerators, Polynomial& denominators,
                       const math::Kernels& kernels) {
  constexpr std::size_t kChunk = 16 * RowRange::kMax;
  Polynomial totals(numerators.size() / kChunk + 1);
  math::parallel::for_chunks(numerators.size(), kChunk, [&](std::size_t begin, std::size_t end) {
    Polynomial scratch(end - begin);
    math::invert_secrets(denominators.span().subspan(begin, end - begin), scratch.span());
    tables_of(kernels).fr.multiply(&numerators[begin], &numerators[begin], &denominators[begin],
                                   end - begin);
    Fr& product = totals[begin / kChunk] = Fr::one();
    for (std::size_t i = begin; i < end; ++i) {
      numerators[i] = std::exchange(product, product * numerators[i]);
    }
  });
  base::Secret<Fr> before(Fr::one());
  for (Fr& total : totals.span()) {
    total = std::exchange(before.reveal_mutable(), before.reveal() * total);
  }
  for_rows(numerators.size(), kernels, [&](const RowRange& rows) {
    (Block(rows, numerators) * totals[rows.first / kChunk]).store(numerators.span());
  });
}

}  // namespace

// Adds a random multiple of X^n - 1, which fills the coefficients of degree n and higher.
void Arguments::blind(Polynomial& p) const {
  const std::size_t n = key_.table().size();
  for (std::size_t i = n; i < p.size(); ++i) {
    p[i] = math::random_secret(job_.random);
    p[i - n] -= p[i];
  }
}

base::Result<Columns<Polynomial>> Arguments::wire_polynomials(std::size_t blinding) {
  Columns<Polynomial> polynomials;
  for (std::size_t i = 0; i < kColumns; ++i) {
    ZKP_TRY(polynomials[i], cosets_.interpolate(assignment_.columns[i], blinding));
    blind(polynomials[i]);
    ZKP_TRY(wires_[i], cosets_.evaluate(polynomials[i]));
  }
  return polynomials;
}

base::Result<Polynomial> Arguments::grand_product(const Copies& copies) {
  constexpr std::size_t kBlinding = 3;
  copies_ = copies;
  const std::size_t n = key_.table().size();
  const Columns<Polynomial> columns = std::move(assignment_.columns);
  Polynomial own(n), permuted(n);
  for_rows(n, job_.kernels, [&](const RowRange& rows) {
    const Columns<Block> wires = {{{rows, columns[0]}, {rows, columns[1]}, {rows, columns[2]}}};
    copies.own(wires, cosets_.points(0)[rows], key_.table()).store(own.span());
    copies.permuted(wires, [&](Fixed s) { return key_.values(s, rows); }).store(permuted.span());
  });
  accumulate_ratios(own, permuted, job_.kernels);
  ZKP_TRY(Polynomial z, cosets_.interpolate(own, kBlinding));
  blind(z);
  ZKP_TRY(z_, cosets_.evaluate(z));
  return z;
}

// Since L_0 = (X^n - 1) / (n (X - 1)), the result is (z - 1) / (n (X - 1)).
Polynomial Arguments::start_quotient(const Polynomial& z) const {
  Polynomial result = quotient(z, Fr::one(), job_.kernels);
  scale(result, Fr::from_u64(key_.table().size()).inverse(), job_.kernels);
  return result;
}

base::Result<Polynomial> Arguments::gates_quotient() const {
  ZKP_TRY(const Polynomial constants, constant_terms());
  const auto dividend = [&](const RowRange& rows, std::size_t coset) {
    return gates_on(wires_on(rows, coset), rows, coset);
  };
  return cosets_.divide(dividend, {.addend = constants});
}

base::Result<Polynomial> Arguments::copies_quotient() const {
  const auto dividend = [&](const RowRange& rows, std::size_t coset) {
    return copies_on(wires_on(rows, coset), rows, coset);
  };
  return cosets_.divide(dividend, {});
}

base::Result<Polynomial> Arguments::joint_quotient(const Fr& alpha, Elements top) const {
  ZKP_TRY(const Polynomial constants, constant_terms());
  const auto dividend = [&](const RowRange& rows, std::size_t coset) {
    const Columns<Block> wires = wires_on(rows, coset);
    return gates_on(wires, rows, coset) + copies_on(wires, rows, coset) * alpha;
  };
  return cosets_.divide(dividend, {.addend = constants, .top = top});
}

// Interpolates qc minus the public signals, with one transform for any number of signals.
base::Result<Polynomial> Arguments::constant_terms() const {
  Polynomial values(key_.table().size());
  for_rows(values.size(), job_.kernels,
           [&](const RowRange& rows) { key_.values(kQc, rows).store(values.span()); });
  for (std::size_t i = 0; i < assignment_.public_signals.size(); ++i) {
    values[i] -= assignment_.public_signals[i];
  }
  return cosets_.interpolate(values);
}

Columns<Block> Arguments::wires_on(const RowRange& rows, std::size_t coset) const {
  const auto& [a, b, c] = wires_;
  return {{{rows, a[coset - 1]}, {rows, b[coset - 1]}, {rows, c[coset - 1]}}};
}

Block Arguments::gates_on(const Columns<Block>& wires, const RowRange& rows,
                          std::size_t coset) const {
  return gate_terms(wires, [&](Fixed selector) { return key_.values(selector, rows, coset); });
}

Block Arguments::copies_on(const Columns<Block>& wires, const RowRange& rows,
                           std::size_t coset) const {
  const Block z(rows, z_[coset - 1]), next_z(rows, z_[coset - 1], 1, 1);
  return z * copies_.own(wires, cosets_.points(coset)[rows], key_.table()) -
         next_z * copies_.permuted(wires, [&](Fixed s) { return key_.values(s, rows, coset); });
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
