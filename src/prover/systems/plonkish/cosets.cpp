#include "prover/systems/plonkish/cosets.h"

#include <cstring>

#include "prover/math/ntt/roots.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

Cosets::Cosets(const GateTable& table, const Job& job)
    : job_(job),
      domain_(table.domain_log2, job.kernels),
      shift_(math::root_of_order(table.domain_log2 + 2)) {
  for (std::size_t coset = 0; coset <= kCount; ++coset) {
    points_.emplace_back(domain_.root(), domain_.size(), shift_.power(coset));
  }
}

base::Result<Polynomial> Cosets::interpolate(Elements values, std::size_t spare) const {
  Polynomial p(domain_.size() + spare);
  std::memcpy(static_cast<void*>(&p[0]), values.bytes().data(), domain_.size() * sizeof(Fr));
  ZKP_CHECK(domain_.inverse(p.span().first(domain_.size()), job_.stop));
  return p;
}

base::Result<Cosets::Values> Cosets::evaluate(Elements p) const {
  const std::size_t n = domain_.size();
  Values all;
  for (std::size_t coset = 1; coset <= kCount; ++coset) {
    Polynomial& values = all[coset - 1] = Polynomial(n + 1);
    const Powers shifts(shift_.power(coset), p.size());
    for_rows(n, job_.kernels,
             [&](const RowRange& rows) { (Block(rows, p) * shifts[rows]).store(values.span()); });
    for (std::size_t i = n; i < p.size(); ++i) values[i - n] += p[i] * shifts[i];
    ZKP_CHECK(domain_.forward(values.span().first(n), job_.stop));
    values[n] = values[0];
  }
  return all;
}

// Write the quotient as t0 + t1 Y + t2 Y^2 + t3 Y^3, with Y = X^n. On the three cosets, Y is the
// constant I, -1 or -I, where I^2 = -1. So each inverse transform gives this sum for one Y, and
// the three together give it modulo Y^3 + Y^2 + Y + 1, which is t_i - t3 for each i.
base::Result<Polynomial> Cosets::to_quotient(Polynomial values, const Known& known) const {
  const std::size_t n = domain_.size();
  const Fr imaginary = shift_.power(n), half = Fr::from_u64(2).inverse();
  const auto part = [&](std::size_t i) { return values.span().subspan(i * n, n); };
  for (std::size_t coset = 1; coset <= kCount; ++coset) {
    const std::span<Fr> sum = part(coset - 1);
    ZKP_CHECK(domain_.inverse(sum, job_.stop));
    const Fr factor = half * (imaginary.power(coset) - Fr::one()).inverse();
    const Powers unshift(shift_.power(coset).inverse(), n, factor);
    for_rows(n, job_.kernels, [&](const RowRange& rows) {
      const Block halved = Block(rows, sum) * unshift[rows];
      (known.addend.size() == 0 ? halved : halved + Block(rows, known.addend) * factor).store(sum);
    });
  }
  for_rows(n, job_.kernels, [&](const RowRange& rows) {
    const Block at_i(rows, part(0)), at_minus_1(rows, part(1)), at_minus_i(rows, part(2));
    const Block t1 = (at_minus_i - at_i) * imaginary;
    // half_difference and half_sum are (t0 - t2) / 2 and (t0 + t2) / 2.
    const Block half_difference = (at_i + at_minus_i) * half;
    const Block half_sum = at_minus_1 + t1 * half;
    (half_sum + half_difference).store(part(0));
    t1.store(part(1));
    (half_sum - half_difference).store(part(2));
  });
  for (std::size_t i = 0; i < known.top.size(); ++i) {
    for (std::size_t j = 0; j <= kCount; ++j) values[j * n + i] += known.top[i];
  }
  return values;
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
