#pragma once

#include <optional>

#include "base/arrays.h"
#include "prover/curve/table_msm.h"
#include "prover/systems/groth16/keys.h"

// Other points for the sums of a proof, with which they take fewer additions
// (docs/PREPARED_KEYS.md). preparation/ makes them.
namespace zkp::prover::groth16 {

// How the quotient's share of C is computed, for a = A w and b = B w.
enum class Quotient : std::uint8_t {
  coset,   // the values of a b - c on the odd coset, times the points H
  domain,  // the values of X (a b)' times the points U, and those of a b times V
  folded,  // the same with V in the points of the wires. Only for a witness that is valid.
};

// The values that points are multiplied by are numbered: the wires, then one for each row of the
// domain for H or U, and then one for each row for V.
struct ValueNumbers {
  explicit ValueNumbers(const ProvingKeyHeader& key)
      : quotient(key.wire_count),
        products(quotient + key.domain_size()),
        end(products + key.domain_size()) {}

  std::size_t quotient, products, end;  // where each part begins
};

// The sum of each point times the value with its number.
template <class Params>
struct PreparedSum {
  std::vector<std::uint32_t> table_numbers, plain_numbers;
  curve::PointTable<Params> table;  // without points if table_numbers is empty
  std::span<const curve::AffinePoint<Params>> plain;
};

// Immutable. A sum that is missing here is computed with the points of the key.
struct PreparedKey {
  std::optional<PreparedSum<curve::G1Params>> a, c;
  std::optional<PreparedSum<curve::G2Params>> b;
  Quotient quotient = Quotient::coset;  // of c
  // For `domain`: with more values of a b that are not small, the key's own points are faster.
  std::uint64_t max_long_products = 0;
  // For `folded`: c holds only for witnesses that are orthogonal to this, as all valid ones are.
  // Empty, or one value for each wire.
  std::span<const Fr> linear_check;
};

// The same with points of their own, as a preparation makes them.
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

// Reads all remaining arrays. Checks their sizes and numbers, but not their points: wrong points give
// a proof that does not verify. Error: data_loss. REQUIRES: the arrays outlive the result.
base::Result<PreparedKey> read_prepared_key(base::ArrayReader& in, const ProvingKeyHeader& key);

}  // namespace zkp::prover::groth16
