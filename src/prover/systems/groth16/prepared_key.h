#pragma once

#include <optional>

#include "base/arrays.h"
#include "prover/curve/table_msm.h"
#include "prover/systems/groth16/keys.h"

// A prepared key has precomputed points with which the sums of a proof take fewer additions. The
// folder preparation/ computes them, and docs/PREPARED_KEYS.md defines the points U and V.
namespace zkp::prover::groth16::inline ZKP_CURVE {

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

// The points of one sum: some in a precomputed table, and the others plain. Point i of each list is
// multiplied by the scalar whose index (see ValueNumbers) is table_numbers[i] or plain_numbers[i].
template <class Params>
struct PreparedSum {
  std::vector<std::uint32_t> table_numbers, plain_numbers;
  curve::PointTable<Params> table;  // The table has no points if table_numbers is empty.
  std::span<const curve::AffinePoint<Params>> plain;
};

// An immutable view of the precomputed points. A missing sum is computed with the key's own points.
struct PreparedKey {
  std::optional<PreparedSum<curve::G1Params>> a, c;
  std::optional<PreparedSum<curve::G2Params>> b;
  Quotient quotient = Quotient::coset;  // The kind of points that c has.
  // With Quotient::domain, the key's own points are faster if more products a[i] * b[i] than this
  // are long, which means not between -2^64 and 2^64.
  std::uint64_t max_long_products = 0;
  // With Quotient::folded, c is correct only for witnesses that are orthogonal to this vector, as
  // all valid witnesses are. The vector is empty or has one value for each wire.
  std::span<const Fr> linear_check;
};

// NewSum and NewPreparedKey are the results of a preparation, which own their points.
template <class Params>
struct NewSum {
  std::vector<std::uint32_t> table_numbers, plain_numbers;
  std::vector<curve::AffinePoint<Params>> table, plain;
  std::size_t window_bits = 0;
};
struct NewPreparedKey {
  std::optional<NewSum<curve::G1Params>> a, c;
  std::optional<NewSum<curve::G2Params>> b;
  Quotient quotient = Quotient::coset;
  std::uint64_t max_long_products = 0;
  std::vector<Fr> linear_check;
};

void write_prepared_key(NewPreparedKey prepared, base::ArrayWriter& out);

// Reads all remaining arrays, and returns data_loss if their sizes or numbers are wrong. It does
// not check points: wrong points give an invalid proof. REQUIRES: the arrays outlive the result.
base::Result<PreparedKey> read_prepared_key(base::ArrayReader& in, const ProvingKeyHeader& key);

}  // namespace zkp::prover::groth16::inline ZKP_CURVE
