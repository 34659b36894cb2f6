#include "prover/math/points/secret_multiplier.h"

#include <algorithm>
#include <functional>

#include "prover/math/points/complete_point.h"
#include "prover/math/points/endomorphism.h"

namespace zkp::prover::math::inline ZKP_CURVE {
namespace {

// Returns the point times the weight of each column.
template <class Params>
std::vector<AffinePoint<Params>> column_bases(const AffinePoint<Params>& point) {
  std::vector<JacobianPoint<Params>> bases(SignColumns<Params>::kCount);
  auto next = JacobianPoint<Params>::from_affine(point);
  for (JacobianPoint<Params>& base : bases) {
    base = next;
    for (std::size_t i = 0; i < SignColumns<Params>::kDoublings; ++i) next = next.doubled();
  }
  return to_affine_batch<Params>(bases);
}

}  // namespace

template <class Params>
bool SecretMultiplier<Params>::multiply(std::span<Affine> points, std::span<const Fr> factors) {
  static_assert(Columns::kCount <= kCapacity);
  ZKP_ASSERT(points.size() == factors.size() && points.size() <= kCapacity);
  std::vector<Affine> finite;
  finite.reserve(points.size());
  base::SecretVector<Columns> columns(points.size());
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (points[i].is_infinity()) continue;
    columns.reveal_mutable()[finite.size()] = Columns::of(factors[i]);
    finite.push_back(points[i]);
  }
  if (finite.empty()) return true;
  // All points are equal in a ceremony's first contribution. Tables then replace all doublings.
  const bool are_equal =
      finite.size() > 1 && std::ranges::adjacent_find(finite, std::not_equal_to()) == finite.end();
  fill_tables(are_equal ? column_bases(finite[0]) : finite);
  base::SecretVector<Affine> sums(finite.size());
  // The header explains why the answer is yes for all secrets that will ever be drawn.
  const bool has_sums =
      declassified(sum_columns(columns.reveal(), are_equal, sums.reveal_mutable()));
  for (std::size_t i = 0, next = 0; i < points.size(); ++i) {
    if (points[i].is_infinity()) continue;
    // The caller publishes the products.
    points[i] =
        has_sums ? declassified(sums.reveal()[next++]) : published_multiple(points[i], factors[i]);
  }
  // This batch overwrites the last column's addends and signs, here and in the adder's memory.
  add(finite.size(), [&](std::size_t i) { return Addition{finite[i], finite[i], finite[i]}; });
  return has_sums;
}

// These additions cannot fail, because the lattice has no short vectors.
template <class Params>
void SecretMultiplier<Params>::fill_tables(std::span<const Affine> points) {
  tables_.resize(points.size());
  // low[i] holds B1 - B0 and B1 + B0. The endomorphism that makes B0 and B1 into B2 and B3 turns
  // them into B3 - B2 and B3 + B2.
  std::vector<std::array<Affine, 2>> low(points.size()), high(points.size());
  if constexpr (Columns::kIsG1) {
    add(points.size(), [&](std::size_t i) { return Addition{low[i][1], points[i], points[i]}; });
  } else {
    for (std::size_t i = 0; i < points.size(); ++i) low[i][1] = times_lambda(points[i]);
  }
  for (std::size_t k = 0; k < 2; ++k) {
    add(points.size(),
        [&](std::size_t i) { return Addition{low[i][k], low[i][1], points[i], k == 0}; });
    for (std::size_t i = 0; i < points.size(); ++i) {
      if constexpr (Columns::kIsG1) {
        high[i][k] = times_lambda(low[i][k]);
      } else {
        high[i][k] = frobenius(low[i][k]);
      }
    }
  }
  for (std::size_t e = 0; e < kSignEntries; ++e) {
    const bool plus_b0 = (e & 1) != 0, plus_b1 = (e & 2) != 0;
    add(points.size(), [&](std::size_t i) {
      return Addition{tables_[i][e], high[i][e / 4], low[i][plus_b0 == plus_b1 ? 1 : 0], !plus_b1};
    });
  }
}

// Returns false if an addition has failed.
template <class Params>
bool SecretMultiplier<Params>::sum_columns(std::span<const Columns> columns,
                                           bool has_table_per_column, std::span<Affine> sums) {
  const auto look_up = [&](std::size_t i, std::size_t column, Affine& out) {
    scan_table(tables_[has_table_per_column ? column : i], columns[i].entry(column), out);
  };
  constexpr std::size_t kTop = Columns::kCount - 1;
  for (std::size_t i = 0; i < sums.size(); ++i) {
    look_up(i, kTop, sums[i]);
    sums[i].y = negated_if(columns[i].is_negative(kTop), sums[i].y);
  }
  base::SecretVector<Affine> secret_addends(sums.size());
  const std::span<Affine> addends = secret_addends.reveal_mutable();
  std::uint64_t failures = 0;
  for (std::size_t column = kTop; column-- > 0;) {
    for (std::size_t k = 0; !has_table_per_column && k < Columns::kDoublings; ++k) {
      add(sums.size(), [&](std::size_t i) { return Addition{sums[i], sums[i], sums[i]}; });
    }
    const bool is_added = add(sums.size(), [&](std::size_t i) {
      look_up(i, column, addends[i]);
      return Addition{sums[i], sums[i], addends[i], columns[i].is_negative(column)};
    });
    failures |= opaque(std::uint64_t{!is_added});
  }
  return failures == 0;
}

template <class Params>
template <class AdditionOf>
bool SecretMultiplier<Params>::add(std::size_t count, const AdditionOf& addition_of) {
  for (std::size_t i = 0; i < count; ++i) {
    const Addition addition = addition_of(i);
    out_[i] = &addition.out;
    a_[i] = &addition.a;
    b_[i] = &addition.b;
    negate_[i] = static_cast<std::uint8_t>(opaque(std::uint64_t{addition.subtracts}) * kNegateB);
  }
  return adder_->add(
      {a_.data(), b_.data(), out_.data(), negate_.data(), count, /*are_secret=*/true});
}

template class SecretMultiplier<G1Params>;
template class SecretMultiplier<G2Params>;

}  // namespace zkp::prover::math::inline ZKP_CURVE
