#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "prover/circuit/catalogue/linear.h"

// Builds constraint systems and witnesses from the same circuit code.
namespace zkp::prover::circuit {

enum class WireKind : std::uint8_t { output, public_input, private_input, inner };

// Records the constraint system of a circuit, or computes a witness for it. The same code runs in
// both cases and creates the same wires in the same order.
//   Purpose::constraints  records the rows and ignores all values
//   Purpose::witness      records the values, in memory that is wiped, and no rows
// The require_* functions add constraints. In a witness run they also record
// the first one that is violated.
// The circuit code must not create wires depending on values, because
// the two runs would then differ.
// Not thread-safe.
class Builder {
 public:
  enum class Purpose : std::uint8_t { constraints, witness };
  explicit Builder(Purpose purpose);

  [[nodiscard]] bool has_values() const { return purpose_ == Purpose::witness; }

  [[nodiscard]] std::size_t wire_count() const { return kinds_.size(); }

  Wire add_wire(WireKind kind, const Fr& value);
  // The value in a witness run, otherwise zero.
  [[nodiscard]] Fr value_of(const Linear& linear) const;
  [[nodiscard]] Fr value_of(Wire wire) const;

  // Returns a * b. Adds one constraint and one inner wire, or none if a factor is constant.
  Linear multiply(const Linear& a, const Linear& b);

  // Adds the constraint a * b = c without checking the values. The caller
  // computes wires that satisfy it.
  void constrain(const Linear& a, const Linear& b, const Linear& c) {
    constrain(a.terms(), b.terms(), c.terms());
  }
  void constrain(std::span<const Term> a, std::span<const Term> b, std::span<const Term> c);

  // Requires a = b. `violation` is the message if this is violated.
  // REQUIRES: a or b is not constant.
  void require_equal(const Linear& a, const Linear& b, std::string_view violation);
  // Records a violated requirement. Only the first message is kept. It
  // must not contain private values.
  void report_violation(std::string_view violation);

  // REQUIRES: Purpose::witness. The values of the outputs so far, then those of the public inputs.
  [[nodiscard]] std::vector<Fr> public_values() const;
  // The message of the first violated requirement, if any. Always empty in a constraints run.
  [[nodiscard]] const std::optional<std::string>& violation() const { return violation_; }

  // REQUIRES: Purpose::constraints. Returns the system with its wires in circom's order.
  [[nodiscard]] ConstraintSystem finish_system() &&;
  // REQUIRES: Purpose::witness. Returns the values in the same order. They satisfy the constraint
  // system exactly if no requirement is violated.
  [[nodiscard]] Witness finish_witness() &&;

 private:
  // Returns the wires in circom's order.
  [[nodiscard]] std::vector<std::uint32_t> final_order() const;
  [[nodiscard]] std::uint32_t count(WireKind kind) const;
  void grow();

  Purpose purpose_;
  std::vector<WireKind> kinds_;    // in order of creation; [0], the constant, is unused
  base::SecretVector<Fr> values_;  // in order of creation; has spare capacity
  SparseMatrix a_, b_, c_;
  std::optional<std::string> violation_;
};

}  // namespace zkp::prover::circuit
