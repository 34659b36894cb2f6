#pragma once

#include "prover/systems/groth16/prepared_key.h"

// The cost model that chooses how a key is prepared. It counts additions of points of G1, so its
// choice is the same for all backends.
namespace zkp::prover::groth16 {

// The points of a sum that are not infinity, by the values that they are expected to get.
struct Points {
  std::size_t long_count = 0, short_count = 0;

  // The others get a table too if they are few. That saves an MSM, which a wrong guess would slow down.
  [[nodiscard]] std::size_t table_count() const {
    return long_count + (short_count <= long_count / 4 ? short_count : 0);
  }
};

struct Census {
  Points a, b;
  Points wires_of_c;  // the key's own
  Points products;    // V
  std::size_t wire_count = 0, domain_size = 0;
  std::size_t used_rows = 0;  // U
  // With the matrix C: the long wires that linear constraints remove, and its number of terms.
  struct MatrixC {
    std::size_t removed_wires, term_count;
  };
  std::optional<MatrixC> c;
};

// A sum gets a table if its windows are not 0 bits wide.
struct Plan {
  Quotient quotient = Quotient::coset;
  std::size_t a_bits = 0, b_bits = 0, c_bits = 0;
  std::uint64_t max_long_products = ~std::uint64_t{0};  // see PreparedKey

  friend bool operator==(const Plan&, const Plan&) = default;
};

// All tables of a key together. Larger ones gain little, and cost much memory.
inline constexpr std::uint64_t kMaxTableBytes = std::uint64_t{256} << 20;

// The plan for the fastest proofs that allocates at most so much, including a copy of its result.
Plan choose_plan(const Census& census, std::uint64_t memory_bytes);

// The multiplications of points that carrying it out takes, as curve::ScaleOptions reports them.
std::size_t multiplications_of(const Plan& plan, const Census& census);

}  // namespace zkp::prover::groth16
