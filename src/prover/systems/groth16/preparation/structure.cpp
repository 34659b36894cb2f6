#include "prover/systems/groth16/preparation/structure.h"

#include <algorithm>
#include <bit>
#include <numeric>
#include <optional>

#include "base/heap_sort.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

// A row of A or B.
struct FactorRow {
  std::vector<std::uint32_t> wires;  // The sorted wires, without wire 0.
  Fr constant;                       // The coefficient of wire 0, times a fixed factor.
  std::size_t term_count = 0;
};

// Calls use(row, a, b) for each row with terms.
template <class Use>
base::Status for_each_row(const ProvingKeyView& key, const Use& use) {
  std::array<FactorRow, 2> factors;
  for (std::size_t next = 0; next < key.terms.size();) {
    for (FactorRow& factor : factors) {
      factor.wires.clear();
      factor.constant = Fr::zero();
      factor.term_count = 0;
    }
    const std::uint32_t row = key.terms[next].row;
    do {
      const KeyTerm term = key.terms[next];
      if (row >= key.domain_size() || term.matrix > 1 || term.wire >= key.wire_count) {
        return key_was_changed();
      }
      FactorRow& factor = factors[term.matrix];
      ++factor.term_count;
      if (term.wire == 0) factor.constant += Fr{std::bit_cast<math::Uint256>(term.coefficient_r2)};
      if (term.wire != 0) factor.wires.push_back(term.wire);
      ++next;
    } while (next < key.terms.size() && key.terms[next].row == row);
    for (FactorRow& factor : factors) base::heap_sort(factor.wires);
    use(row, factors[0], factors[1]);
  }
  return {};
}

// Returns whether a * b has a form like x (x - 1), where x may be a sum.
bool tests_a_bit(const FactorRow& a, const FactorRow& b) {
  return !a.wires.empty() && a.wires == b.wires && a.constant != b.constant &&
         a.constant != -b.constant;
}

// Groups the wires that constraints connect, by union-find. Wires that hold bits connect nothing.
class Components {
 public:
  explicit Components(std::vector<bool> is_bit)
      : is_bit_(std::move(is_bit)),
        parent_(is_bit_.size()),
        is_used_(is_bit_.size()),
        is_squared_(is_bit_.size()) {
    std::iota(parent_.begin(), parent_.end(), 0);
  }

  void connect(std::span<const std::uint32_t> wires) {
    std::optional<std::uint32_t> root;
    for (const std::uint32_t wire : wires) {
      if (is_bit_[wire]) continue;
      is_used_[wire] = true;
      if (!root) root = root_of(wire);
      parent_[root_of(wire)] = *root;
    }
  }
  void mark_squared(std::uint32_t wire) { is_squared_[wire] = !is_bit_[wire]; }

  // Hashes and curves square values, and circuits of bits have no reason to. So a wire is long
  // (holds full-size values) if its component has a squared wire. Wires in no known row follow the
  // majority.
  std::vector<bool> long_wires() {
    std::vector<bool> is_long(parent_.size());
    for (std::uint32_t wire = 0; wire < parent_.size(); ++wire) {
      if (is_squared_[wire]) is_long[root_of(wire)] = true;
    }
    std::int64_t majority = 0;
    for (std::uint32_t wire = 0; wire < parent_.size(); ++wire) {
      is_long[wire] = is_long[root_of(wire)];
      if (is_used_[wire] || is_bit_[wire]) majority += is_long[wire] ? 1 : -1;
    }
    for (std::uint32_t wire = 0; wire < parent_.size(); ++wire) {
      if (!is_used_[wire] && !is_bit_[wire]) is_long[wire] = majority > 0;
    }
    return is_long;
  }

 private:
  std::uint32_t root_of(std::uint32_t wire) {
    while (parent_[wire] != wire) wire = parent_[wire] = parent_[parent_[wire]];
    return wire;
  }

  std::vector<bool> is_bit_;
  std::vector<std::uint32_t> parent_;
  std::vector<bool> is_used_, is_squared_;
};

base::Result<std::vector<bool>> guess_long_wires(const ProvingKeyView& key,
                                                 const circom::SparseMatrix* c) {
  std::vector<bool> is_bit(key.wire_count);
  is_bit[0] = true;
  ZKP_CHECK(for_each_row(key, [&](std::size_t, const FactorRow& a, const FactorRow& b) {
    if (a.wires.size() == 1 && tests_a_bit(a, b)) is_bit[a.wires[0]] = true;
  }));
  Components components(std::move(is_bit));
  std::vector<std::uint32_t> wires;
  const std::size_t known_rows = c != nullptr ? c->row_count() : 0;
  const auto connect_with_c = [&](std::size_t row) {
    for (const circom::Term& term : row < known_rows ? c->row(row) : std::span<circom::Term>()) {
      wires.push_back(term.wire);
    }
    components.connect(wires);
    wires.clear();
  };
  for (std::size_t row = 0; row < known_rows; ++row) connect_with_c(row);
  ZKP_CHECK(for_each_row(key, [&](std::size_t row, const FactorRow& a, const FactorRow& b) {
    if (tests_a_bit(a, b)) return;
    for (const std::uint32_t wire : a.wires) {
      if (std::ranges::binary_search(b.wires, wire)) components.mark_squared(wire);
    }
    std::ranges::merge(a.wires, b.wires, std::back_inserter(wires));
    connect_with_c(row);
  }));
  return components.long_wires();
}

}  // namespace

base::Result<Structure> structure_of(const ProvingKeyView& key, const circom::SparseMatrix* c,
                                     std::span<const circom::Witness> references) {
  Structure structure;
  ZKP_TRY(structure.is_long, guess_long_wires(key, c));
  for (const bool is_long : structure.is_long) {
    structure.changes.push_back(is_long ? Change::full : Change::small);
  }
  if (!references.empty()) {
    ReferenceSummary summary = summarize(references);
    structure.has_references = true;
    structure.baseline = std::move(summary.baseline);
    structure.changes = std::move(summary.changes);
    for (std::size_t wire = 0; wire < key.wire_count; ++wire) {
      if (summary.is_long[wire]) structure.is_long[wire] = true;
    }
  }
  structure.rows.resize(key.domain_size());
  ZKP_CHECK(for_each_row(key, [&](std::size_t index, const FactorRow& a, const FactorRow& b) {
    Structure::Row& row = structure.rows[index];
    row = {.has_a = a.term_count != 0,
           .has_b = b.term_count != 0,
           .has_constant_a = !a.constant.is_zero(),
           .has_constant_b = !b.constant.is_zero()};
    for (const FactorRow* factor : {&a, &b}) {
      for (const std::uint32_t wire : factor->wires) {
        row.has_long = row.has_long || structure.is_long[wire];
        row.change = std::max(row.change, structure.changes[wire]);
      }
    }
    structure.terms_of_a += a.term_count;
  }));
  return structure;
}

void assume_uniform_work(Structure& structure, const WireRanges& ranges) {
  structure.is_uniform = true;
  for (std::size_t wire = 0; wire < structure.is_long.size(); ++wire) {
    structure.is_long[wire] = ranges.empty() || !ranges[wire].is_known();
    structure.changes[wire] = Change::full;
  }
  for (Structure::Row& row : structure.rows) row.has_long = true;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
