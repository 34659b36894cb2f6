#pragma once

#include "prover/systems/groth16/preparation/census.h"

// This cost model chooses how a key is prepared. It counts additions of G1 points, so its choice is
// the same for all backends.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// The row_bits of the two tables of a sum: for the points that most proofs use, and for those that
// are used rarely. With 0, the points get no table. Equal numbers stand for one table of all.
struct Tables {
  std::size_t usual = 0, rare = 0;

  [[nodiscard]] bool any() const { return usual != 0 || rare != 0; }
  friend bool operator==(const Tables&, const Tables&) = default;
};

struct Plan {
  Quotient quotient = Quotient::coset;
  BaselineRows rows = BaselineRows::none;  // This is none with Quotient::coset.
  Tables a = {}, b = {}, c = {};
  // With Quotient::domain, proofs with more long scalars for V than this use the key's own points.
  std::uint64_t max_long_products = ~std::uint64_t{0};
  // See PreparedKey. This needs Quotient::domain, references, and rows that use them.
  bool falls_back_to_coset = false;

  [[nodiscard]] bool has_points_for_c() const { return quotient != Quotient::coset || c.any(); }
  friend bool operator==(const Plan&, const Plan&) = default;
};

// The limit for all tables of a key together. Larger tables gain little and cost much memory.
inline constexpr std::uint64_t kMaxTableBytes = std::uint64_t{128} << 20;

// Returns the fastest plan for which the preparation and a copy of its result fit into this memory.
// If `cost_without_references` is the cost_of_proof() of the same key without references, a proof
// whose witness is unlike them costs at most a tenth more, if any plan can keep that limit.
Plan choose_plan(const Census& census, std::uint64_t memory_bytes,
                 std::optional<double> cost_without_references = {});

// Returns the tables for PreparedKey::without_baseline.
Tables tables_without_baseline(const Plan& plan, const Census& census);

// Returns the predicted time of a proof, in additions.
enum class Likeness : std::uint8_t { like_baseline, unlike_baseline };
double cost_of_proof(const Plan& plan, const Census& census,
                     Likeness witness = Likeness::like_baseline);

// Returns the number of point multiplications in the plan, as math::ScaleOptions reports them.
std::size_t multiplications_of(const Plan& plan, const Census& census);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
