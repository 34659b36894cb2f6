#pragma once

#include <array>

#include "prover/job.h"
#include "prover/math/ntt/domain.h"
#include "prover/systems/plonkish/polynomial.h"
#include "prover/systems/plonkish/table.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

// Divides polynomials by X^n - 1, point by point. The only error is `cancelled`.
//
// The 4n-th roots of unity consist of the table's rows and three cosets: coset j has the points
// g^j w^i, where row i is at w^i and g^4 = w. Keys store the values of the fixed polynomials there.
// On the rows a quotient is 0 / 0, but the cosets determine its first 3n coefficients, so all NTTs
// have size n.
class Cosets {
 public:
  static constexpr std::size_t kCount = 3;
  // Entry j - 1 has a polynomial p's n values on coset j, and then the first one again. So if p(x)
  // is at index i, p(w x) is at index i + 1.
  using Values = std::array<Polynomial, kCount>;

  // REQUIRES: `job` outlives this object.
  Cosets(const GateTable& table, const Job& job);

  // Returns the polynomial with these values in the rows, padded with `spare` zero coefficients.
  [[nodiscard]] base::Result<Polynomial> interpolate(Elements values, std::size_t spare = 0) const;
  // REQUIRES: p has n to 2n coefficients.
  [[nodiscard]] base::Result<Values> evaluate(Elements p) const;
  // Returns the points of the rows (coset 0) or of a coset.
  [[nodiscard]] const Powers& points(std::size_t coset) const { return points_[coset]; }

  // The inputs of divide() that are given as coefficients rather than values.
  struct Known {
    Elements addend = {};  // The 0 or n coefficients to add to the dividend.
    Elements top = {};     // The quotient's coefficients of degree >= 3n, at most n.
  };
  // Divides a multiple of X^n - 1, whose values are dividend(rows, coset), by X^n - 1.
  template <class Dividend>
  [[nodiscard]] base::Result<Polynomial> divide(const Dividend& dividend,
                                                const Known& known) const {
    const std::size_t n = domain_.size();
    Polynomial values(kCount * n + known.top.size());
    for (std::size_t coset = 1; coset <= kCount; ++coset) {
      for_rows(n, job_.kernels, [&](const RowRange& rows) {
        dividend(rows, coset).store(values.span().subspan((coset - 1) * n));
      });
    }
    return to_quotient(std::move(values), known);
  }

 private:
  [[nodiscard]] base::Result<Polynomial> to_quotient(Polynomial values, const Known& known) const;

  const Job& job_;
  math::Domain domain_;
  Fr shift_;  // The root g of order 4n.
  std::vector<Powers> points_;
};

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
