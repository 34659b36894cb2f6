#pragma once

#include <array>

#include "prover/job/job.h"
#include "prover/poly/domain.h"
#include "prover/systems/plonkish/polynomial.h"
#include "prover/systems/plonkish/table.h"

namespace zkp::prover::plonkish {

// Divides by X^n - 1, point by point.
//
// The 4n-th roots of unity are the table's rows and three cosets of them: coset j has the points
// g^j w^i, where g^4 = w. Keys have the fixed polynomials' values there. On the rows a quotient is
// 0 / 0, but the cosets determine its first 3n coefficients. So all transforms have the size n.
// Errors: cancelled.
class Cosets {
 public:
  static constexpr std::size_t kCount = 3;
  // Those of coset j are at j - 1: n values, and the first one again, so that p(w X) is one further.
  using Values = std::array<Polynomial, kCount>;

  // REQUIRES: `job` outlives this.
  Cosets(const Table& table, const Job& job);

  // From the values in the rows, with `spare` more coefficients that are 0.
  [[nodiscard]] base::Result<Polynomial> interpolate(Elements values, std::size_t spare = 0) const;
  // REQUIRES: p has n to 2n coefficients.
  [[nodiscard]] base::Result<Values> evaluate(Elements p) const;
  // The points of the rows (coset 0) or of a coset.
  [[nodiscard]] const Powers& points(std::size_t coset) const { return points_[coset]; }

  // What divide() is told in the form of coefficients.
  struct Known {
    Elements addend = {};  // none or n, which are added to the dividend
    Elements beyond = {};  // those of the quotient from X^3n on, at most n
  };
  // The quotient of a multiple of X^n - 1 whose values are dividend(rows, coset).
  template <class Dividend>
  [[nodiscard]] base::Result<Polynomial> divide(const Dividend& dividend,
                                                const Known& known) const {
    const std::size_t n = domain_.size();
    Polynomial values(kCount * n + known.beyond.size());
    for (std::size_t coset = 1; coset <= kCount; ++coset) {
      for_rows(n, job_.kernels, [&](const Rows& rows) {
        dividend(rows, coset).store(values.span().subspan((coset - 1) * n));
      });
    }
    return to_quotient(std::move(values), known);
  }

 private:
  [[nodiscard]] base::Result<Polynomial> to_quotient(Polynomial values, const Known& known) const;

  const Job& job_;
  poly::Domain domain_;
  Fr shift_;  // g
  std::vector<Powers> points_;
};

}  // namespace zkp::prover::plonkish
