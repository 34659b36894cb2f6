#pragma once

#include <stop_token>

#include "prover/circom/constraints/incidence.h"
#include "prover/tools/check/analysis/combination.h"

namespace zkp::prover::tools::check::inline ZKP_CURVE {

// A constraint a * b = c. In a linear one, a and b are empty.
struct RowTerms {
  Terms a, b, c;

  [[nodiscard]] bool is_linear() const { return a.empty(); }
};

// A constraint system in the form that the checker reads, whichever optimiser has written it. It has
// the same solutions as the original:
// - Wires that a constraint makes equal are one wire, and wires that it makes constant are replaced.
// - A sum that is constrained to be a bit has a wire of its own, after the original ones.
// - Each factor has a wire other than the constant 1.
class NormalCircuit {
 public:
  // REQUIRES: each term names an existing wire, and the header's counts fit the number of labels.
  explicit NormalCircuit(const circom::ConstraintSystem& original,
                         const std::stop_token& stop = {});

  [[nodiscard]] Wire wire_count() const { return system_.wire_count; }
  [[nodiscard]] Row row_count() const { return static_cast<Row>(system_.constraint_count()); }
  [[nodiscard]] RowTerms row(Row row) const {
    return {system_.a.row(row), system_.b.row(row), system_.c.row(row)};
  }
  [[nodiscard]] std::span<const Wire> wires_of(Row row) const { return incidence_.wires_of(row); }
  [[nodiscard]] std::span<const Row> rows_of(Wire wire) const { return incidence_.rows_of(wire); }
  // Returns the first rows of a wire. Rules that search through rows use it to keep their time linear.
  [[nodiscard]] std::span<const Row> some_rows_of(Wire wire) const {
    constexpr std::size_t kMaxRows = 48;
    return rows_of(wire).first(std::min(rows_of(wire).size(), kMaxRows));
  }
  [[nodiscard]] std::span<const Row> rows_near(Wire wire, Row row) const {
    return incidence_.rows_near(wire, row);
  }

  [[nodiscard]] const FieldInterval& range(Wire wire) const { return ranges_[wire]; }
  [[nodiscard]] FieldInterval range_of(Terms terms) const;
  // Returns whether the row has one wire, and allows it two values, as x (x - 1) = 0 does.
  [[nodiscard]] bool makes_bit(Row row) const;
  [[nodiscard]] bool has_bit_row(Wire wire) const { return (roles_[wire] & kHasBitRow) != 0; }

  // The wires that stand for the inputs and the outputs. Wire 0 stands for a constant one.
  [[nodiscard]] std::span<const Wire> inputs() const { return inputs_; }
  [[nodiscard]] std::span<const Wire> outputs() const { return outputs_; }
  [[nodiscard]] bool is_input(Wire wire) const { return (roles_[wire] & kInput) != 0; }
  [[nodiscard]] bool joins_inputs(Wire wire) const { return (roles_[wire] & kTwoInputs) != 0; }
  [[nodiscard]] bool is_output(Wire wire) const { return (roles_[wire] & kOutput) != 0; }
  [[nodiscard]] bool is_public(Wire wire) const { return (roles_[wire] & kPublic) != 0; }

  // Returns the term that an original wire is equal to.
  [[nodiscard]] Term term_of(Wire original) const;
  // Returns the original wire by whose name a wire goes.
  [[nodiscard]] Wire original_of(Wire wire) const;
  // These two convert between an original witness and the values of this circuit's wires.
  [[nodiscard]] base::SecretVector<Fr> values_of(const circom::Witness& witness) const;
  [[nodiscard]] circom::Witness witness_of(std::span<const Fr> values) const;

 private:
  enum Role : std::uint8_t {
    kInput = 1,
    kOutput = 2,
    kPublic = 4,
    kHasBitRow = 8,
    kTwoInputs = 16
  };
  using Sides = std::array<Combination, 3>;

  void merge_wires(const circom::ConstraintSystem& original);
  void read_row(const circom::ConstraintSystem& original, std::size_t row, Sides& sides) const;
  void add_row(Terms a, Terms b, Terms c);
  void assign_roles(const circom::ConstraintSystem& original);

  // Each original wire is equal to one with a lower number, to a constant, or to itself.
  mutable std::vector<Wire> parents_;
  std::vector<std::uint32_t> constant_places_;  // Where a wire's value is in constants_, or kNone.
  std::vector<Fr> constants_;
  std::vector<Combination> added_;  // The sum that each added wire is equal to.
  circom::ConstraintSystem system_;
  circom::Incidence incidence_;
  std::vector<FieldInterval> ranges_;
  std::vector<std::uint8_t> roles_;
  std::vector<Wire> inputs_, outputs_;
};

// Returns the number by which circom knows the signal of an original wire.
inline std::uint64_t label_of(const circom::ConstraintSystem& system, Wire wire) {
  return system.wire_labels.empty() ? wire : system.wire_labels[wire];
}
// Returns whether an original wire is an input. circom's header also counts inputs without a wire.
bool is_input_wire(const circom::ConstraintSystem& system, Wire wire);

Fr evaluate(Terms terms, std::span<const Fr> values);

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
