#include "prover/systems/groth16/preparation/census.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

// Counts the points of the wires from `first_wire` on. `is_removed` may be empty.
template <class Point>
PointCounts count_wires(base::UnalignedSpan<Point> points, const Structure& structure,
                        std::size_t first_wire = 0, const std::vector<bool>& is_removed = {}) {
  PointCounts counts;
  for (std::size_t i = 0, wire = first_wire; i < points.size(); ++i, ++wire) {
    if (points[i].is_infinity() || (!is_removed.empty() && is_removed[wire])) continue;
    counts.add(use_of_wire(structure, wire));
  }
  return counts;
}

}  // namespace

Use use_of_wire(const Structure& structure, std::size_t wire) {
  if (!structure.is_long[wire]) return Use::short_scalar;
  return structure.changes[wire] == Change::full ? Use::always : Use::rarely;
}

Use use_of_u(const Structure::Row& row, BaselineRows baseline) {
  if (baseline == BaselineRows::both) {
    if (row.change == Change::none) return Use::rarely;
    return row.change == Change::small ? Use::often : Use::always;
  }
  const bool has_constant = (row.has_constant_a && !includes_a(baseline)) ||
                            (row.has_constant_b && !includes_b(baseline));
  return row.has_long || has_constant ? Use::always : Use::often;
}

Use use_of_v(const Structure::Row& row, BaselineRows baseline) {
  if (!row.has_long) return Use::short_scalar;
  return baseline == BaselineRows::both && row.change != Change::full ? Use::rarely : Use::always;
}

void PointCounts::add(Use use) {
  ++*std::array{&always, &often, &rarely, &short_scalar}[static_cast<std::size_t>(use)];
}

Census take_census(const ProvingKeyView& key, const Structure& structure,
                   const circom::SparseMatrix* c, const Elimination& elimination) {
  Census census;
  census.a = count_wires(key.a, structure);
  census.b = count_wires(key.b2, structure);
  census.wires_of_c = count_wires(key.c, structure, key.public_count + 1);
  for (std::size_t baseline = 0; baseline < census.rows.size(); ++baseline) {
    auto& [u, v] = census.rows[baseline];
    for (const Structure::Row& row : structure.rows) {
      if (row.has_a || row.has_b) u.add(use_of_u(row, static_cast<BaselineRows>(baseline)));
      if (row.has_product()) v.add(use_of_v(row, static_cast<BaselineRows>(baseline)));
    }
  }
  census.wire_count = key.wire_count;
  census.domain_size = key.domain_size();
  census.terms_of_a = structure.terms_of_a;
  census.terms_of_b = key.terms.size() - structure.terms_of_a;
  census.has_references = structure.has_references;
  census.is_uniform = structure.is_uniform;
  if (c != nullptr) {
    census.c = {count_wires(key.c, structure, key.public_count + 1, elimination.is_removed),
                c->terms.size()};
  }
  return census;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
