#pragma once

#include <array>

#include "prover/systems/groth16/preparation/linear_rows.h"
#include "prover/systems/groth16/prepared_key.h"

// Predicts how proofs will use each point of a prepared key, and counts the points by their use.
// docs/PREPARED_KEYS.md defines the points U and V.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// A long scalar is like a random field element, and a short one is a bit or a small number.
enum class Use : std::uint8_t {
  always,        // The scalar is long.
  often,         // The scalar is long, or 0 because all bits of its row are 0.
  rarely,        // The scalar is 0 if the witness is like the baseline, and otherwise long.
  short_scalar,  // The scalar is short.
};

Use use_of_wire(const Structure& structure, std::size_t wire);
Use use_of_u(const Structure::Row& row, BaselineRows baseline);
Use use_of_v(const Structure::Row& row, BaselineRows baseline);

// Counts the finite points of a sum.
struct PointCounts {
  std::size_t always = 0, often = 0, rarely = 0, short_scalar = 0;

  void add(Use use);
  [[nodiscard]] std::size_t all() const { return always + often + rarely + short_scalar; }
  // Without references, it is only a guess that a scalar is short. If there are few such points,
  // they join the table of the usual ones, which saves an MSM that a wrong guess would make slow.
  [[nodiscard]] bool table_has_short() const {
    return rarely == 0 && short_scalar <= (always + often) / 4;
  }
  // Returns the number of points in the table that each proof uses.
  [[nodiscard]] std::size_t usual() const {
    return always + often + (table_has_short() ? short_scalar : 0);
  }
};

// The sizes of a key from which the plan is chosen. `a` and `b` count the points for A and B.
struct Census {
  PointCounts a, b;
  PointCounts wires_of_c;  // The key's own points for C.
  struct Rows {
    PointCounts u, v;
  };
  std::array<Rows, 4> rows = {};  // The index is a BaselineRows.
  std::size_t wire_count = 0, domain_size = 0;
  std::size_t terms_of_a = 0, terms_of_b = 0;
  bool has_references = false;
  struct MatrixC {
    PointCounts remaining_wires;  // The points of wires_of_c that the elimination leaves.
    std::size_t term_count;
  };
  std::optional<MatrixC> c;  // This is set if the matrix C is known.
  bool is_uniform = false;

  [[nodiscard]] const Rows& rows_with(BaselineRows baseline) const {
    return rows[static_cast<std::size_t>(baseline)];
  }
};

// REQUIRES: `elimination` is that of `c`, unless `c` is null.
Census take_census(const ProvingKeyView& key, const Structure& structure,
                   const circom::SparseMatrix* c, const Elimination& elimination);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
