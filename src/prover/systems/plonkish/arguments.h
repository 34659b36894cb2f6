#pragma once

#include "prover/systems/plonkish/assignment.h"
#include "prover/systems/plonkish/cosets.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

// Computes the polynomials with which a prover shows that an assignment satisfies the gates and the
// copy constraints. Call the methods in the order of their declarations. The only error is
// `cancelled`. The table has n rows, at the powers of w. table.h defines gate_terms(), own() and
// permuted().
class Arguments {
 public:
  // REQUIRES: `key` and `job` outlive this object.
  Arguments(const Key& key, Assignment assignment, const Job& job)
      : key_(key), job_(job), cosets_(key.table(), job), assignment_(std::move(assignment)) {}

  // Returns a, b and c, each plus X^n - 1 times a random polynomial with `blinding` coefficients.
  base::Result<Columns<Polynomial>> wire_polynomials(std::size_t blinding);

  // Returns (gate_terms + qc - public signals) / (X^n - 1), with 3n coefficients.
  [[nodiscard]] base::Result<Polynomial> gates_quotient() const;

  // Returns the polynomial z, which is 1 in the first row and is multiplied by own / permuted from
  // each row to the next. It is blinded with three coefficients.
  base::Result<Polynomial> grand_product(const Copies& copies);

  // Returns L_0 (z - 1) / (X^n - 1), which shows that z starts with 1.
  [[nodiscard]] Polynomial start_quotient(const Polynomial& z) const;
  // Returns (z(X) own - z(w X) permuted) / (X^n - 1). REQUIRES: its degree is less than 3n.
  [[nodiscard]] base::Result<Polynomial> copies_quotient() const;
  // Returns gates_quotient() + alpha copies_quotient(), whose coefficients from X^3n on are `top`.
  [[nodiscard]] base::Result<Polynomial> joint_quotient(const Fr& alpha, Elements top) const;

 private:
  void blind(Polynomial& p) const;
  [[nodiscard]] base::Result<Polynomial> constant_terms() const;
  [[nodiscard]] Columns<Block> wires_on(const RowRange& rows, std::size_t coset) const;
  [[nodiscard]] Block gates_on(const Columns<Block>& wires, const RowRange& rows,
                               std::size_t coset) const;
  [[nodiscard]] Block copies_on(const Columns<Block>& wires, const RowRange& rows,
                                std::size_t coset) const;

  const Key& key_;
  const Job& job_;
  Cosets cosets_;
  Assignment assignment_;
  Copies copies_;
  Columns<Cosets::Values> wires_;
  Cosets::Values z_;
};

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
