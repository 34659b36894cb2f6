#pragma once

#include "prover/systems/groth16/prepared_key.h"

// This cost model chooses how a key is prepared. It counts additions of G1 points, so its choice is
// the same for all backends. docs/PREPARED_KEYS.md defines the points U and V.
namespace zkp::prover::groth16::inline ZKP_CURVE {

// Counts the finite points of a sum by whether their scalars are expected to be long (like random
// field elements) or short (bits and small numbers).
struct PointCounts {
  std::size_t long_count = 0, short_count = 0;

  // Returns how many points get a table. Points with short scalars are included if they are few,
  // which saves a separate MSM that a wrong guess would make slow.
  [[nodiscard]] std::size_t table_count() const {
    return long_count + (short_count <= long_count / 4 ? short_count : 0);
  }
};

// The sizes of a key from which the plan is chosen. `a` and `b` count the points for A and B.
struct Census {
  PointCounts a, b;
  PointCounts wires_of_c;  // The key's own points for C.
  PointCounts products;    // The points V.
  std::size_t wire_count = 0, domain_size = 0;
  std::size_t used_rows = 0;  // The rows with terms in A or B. Each has a point U.
  // If the matrix C is known, this counts the long wires that it eliminates, and its terms.
  struct MatrixC {
    std::size_t removed_wires, term_count;
  };
  std::optional<MatrixC> c;
};

// Says how to prepare a key. Each of A, B and C gets a table unless its window width is 0 bits.
struct Plan {
  Quotient quotient = Quotient::coset;
  std::size_t a_bits = 0, b_bits = 0, c_bits = 0;
  // With Quotient::domain, proofs with more long scalars for V than this use the key's own points.
  std::uint64_t max_long_products = ~std::uint64_t{0};

  friend bool operator==(const Plan&, const Plan&) = default;
};

// The limit for all tables of a key together. Larger tables gain little and cost much memory.
inline constexpr std::uint64_t kMaxTableBytes = std::uint64_t{256} << 20;

// Returns the fastest plan for which the preparation and a copy of its result fit into this memory.
Plan choose_plan(const Census& census, std::uint64_t memory_bytes);

// Returns the number of point multiplications in the plan, as curve::ScaleOptions reports them.
std::size_t multiplications_of(const Plan& plan, const Census& census);

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
