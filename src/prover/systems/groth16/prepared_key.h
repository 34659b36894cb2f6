#pragma once

#include <optional>

#include "base/arrays.h"
#include "prover/math/msm/uniform/uniform_msm.h"
#include "prover/systems/groth16/keys.h"

// A prepared key has precomputed points with which the sums of a proof take fewer additions. The
// folder preparation/ computes them, and docs/PREPARED_KEYS.md defines the points U and V.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Says how the quotient's part of the proof's point C is computed. The polynomials a and b have the
// values of the matrices A and B times the witness, and c has the products of these values.
enum class Quotient : std::uint8_t {
  coset,   // The values of a b - c on the odd coset multiply the points H.
  domain,  // The values of X (a b)' multiply the points U, and the values of a b multiply V.
  folded,  // V is folded into the points of the wires, which only suits valid witnesses.
};

// Gives each scalar of a proof an index, called its number: first the wires, then one scalar for H
// or U in each row of the domain, and then one for V in each row.
struct ValueNumbers {
  explicit ValueNumbers(const ProvingKeyHeader& key)
      : quotient(key.wire_count),
        products(quotient + key.domain_size()),
        end(products + key.domain_size()) {}

  std::size_t quotient, products, end;  // The first numbers for H or U and for V, and the end.
};

// Some points of a sum. Column i is multiplied by the scalar whose index is numbers[i] (see
// ValueNumbers). `Points` is a vector in a new key, and a span of the cache in a key that was read.
template <class Points>
struct ColumnGroup {
  std::vector<std::uint32_t> numbers;
  Points points;  // The points are the rows of a math::PointTable with these row_bits.
  std::size_t row_bits = math::kMaxRowBits;
  bool is_rarely_used = false;  // The scalars are 0 in most proofs.
};

// Says in which of the matrices A and B a proof multiplies w - w0 instead of the witness w.
enum class BaselineRows : std::uint8_t { none, a, b, both };
constexpr bool includes_a(BaselineRows rows) {
  return rows == BaselineRows::a || rows == BaselineRows::both;
}
constexpr bool includes_b(BaselineRows rows) {
  return rows == BaselineRows::b || rows == BaselineRows::both;
}

// A public vector w0. The sums of a proof take w - w0 instead of the witness w, and a constant point
// stands for the rest. The values are less than r, in standard form. Missing ones at the end are 0.
struct Baseline {
  std::vector<math::Uint256> values;
  BaselineRows rows = BaselineRows::none;
  struct Constants {
    G1Affine a, c;
    G2Affine b;
  } constants;
};

// The constants of the uniform MSMs over a key's own points.
struct PlanConstants {
  math::UniformMsm<math::G1Params>::Constants a, c, h;
  math::UniformMsm<math::G2Params>::Constants b;
};

template <template <class> class List>
struct BasicPreparedKey {
  // A sum without a ColumnGroup is missing, and is computed with the key's own points.
  template <class Point>
  using Sum = std::vector<ColumnGroup<List<Point>>>;

  Sum<G1Affine> a, c;
  Sum<G2Affine> b;
  Quotient quotient = Quotient::coset;  // The kind of points that c has.
  // With Quotient::domain, the key's own points are faster if more products a[i] * b[i] than this
  // are long (see count_long_products()).
  std::uint64_t max_long_products = 0;
  // With Quotient::folded, c is correct only for witnesses that are orthogonal to this vector, as
  // all valid witnesses are. The vector is empty or has one value for each wire.
  List<Fr> linear_check;
  std::optional<Baseline> baseline;
  // If the rows use the baseline, the points of the wires in c are only right with it. A proof that
  // does without the baseline takes these instead. If they are missing, each proof uses it.
  Sum<G1Affine> without_baseline;
  // If this is set, without_baseline replaces all of c, with Quotient::coset. It then also takes
  // the place of the key's own points.
  bool falls_back_to_coset = false;
  // Only Timing::fastest has a baseline. Timing::uniform has a range for each wire, or no ranges.
  Timing timing = Timing::fastest;
  WireRanges ranges;
  // These are for exactly those ranges. Only the result of LoadedKey::write_plan() has them.
  std::optional<PlanConstants> plan_constants;
};

template <class T>
using OwnedList = std::vector<T>;
template <class T>
using ViewedList = std::span<const T>;
// A preparation makes a NewPreparedKey. Proofs use a PreparedKey, an immutable view of a cache.
using NewPreparedKey = BasicPreparedKey<OwnedList>;
using PreparedKey = BasicPreparedKey<ViewedList>;

void write_prepared_key(NewPreparedKey prepared, base::ArrayWriter& out);

// Reads all remaining arrays, of any version of the cache. Returns data_loss if
// their sizes or numbers are wrong. It does not check points: wrong points give an invalid proof.
// REQUIRES: the arrays outlive the result.
base::Result<PreparedKey> read_prepared_key(base::ArrayReader& in, const ProvingKeyHeader& key);

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
