#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "base/result.h"
#include "prover/circom/witness.h"
#include "prover/math/field/field.h"

// Rank-1 constraint systems. A wire is a variable of a constraint system.
namespace zkp::prover::circom::inline ZKP_CURVE {

using math::Fr;

// One term of a linear combination: coefficient * wire.
struct Term {
  std::uint32_t wire;
  Fr coefficient;
  friend bool operator==(const Term&, const Term&) = default;
};

// A sparse matrix by rows: row i is terms[row_start[i] .. row_start[i + 1]).
struct SparseMatrix {
  std::vector<std::uint32_t> row_start{0};
  std::vector<Term> terms;

  [[nodiscard]] std::size_t row_count() const { return row_start.size() - 1; }
  [[nodiscard]] std::span<const Term> row(std::size_t index) const {
    return std::span(terms).subspan(row_start[index], row_start[index + 1] - row_start[index]);
  }
  void append_row(std::span<const Term> row) {
    terms.insert(terms.end(), row.begin(), row.end());
    row_start.push_back(static_cast<std::uint32_t>(terms.size()));
  }
};

// A rank-1 constraint system (R1CS) over Fr. A witness w satisfies it if, for each row i,
//   (A w)_i * (B w)_i = (C w)_i
// Wires are in circom's order: the constant 1, public outputs, public inputs,
// private inputs, inner wires.
struct ConstraintSystem {
  std::uint32_t wire_count = 1;
  std::uint32_t public_output_count = 0;
  std::uint32_t public_input_count = 0;
  std::uint32_t private_input_count = 0;
  // The number of labels, which are circom's numbers for signals. Built-in circuits use wire_count.
  std::uint64_t label_count = 0;
  std::vector<std::uint64_t> wire_labels;  // The label of each wire. If empty, wire i has label i.
  SparseMatrix a, b, c;                    // All three matrices have the same number of rows.

  [[nodiscard]] std::size_t constraint_count() const { return a.row_count(); }
  // Returns the number of public signals, which are the outputs and the public inputs.
  [[nodiscard]] std::uint32_t public_count() const {
    return public_output_count + public_input_count;
  }
};

// Checks every constraint. Fails with failed_precondition and the number of the first violated one,
// but no values. Fails with invalid_argument if the system or the witness is malformed.
base::Status check_satisfied(const ConstraintSystem& system, const Witness& witness);

// The two parts of check_satisfied(), for callers that need the index of the violated constraint.

// Returns the first constraint that the witness violates, if any. Fails like check_satisfied() if
// the system or the witness is malformed.
base::Result<std::optional<std::size_t>> find_unsatisfied(const ConstraintSystem& system,
                                                          const Witness& witness);

// Returns the error that check_satisfied() gives for this constraint.
base::Error unsatisfied(const ConstraintSystem& system, std::size_t constraint);

}  // namespace zkp::prover::circom::inline ZKP_CURVE
