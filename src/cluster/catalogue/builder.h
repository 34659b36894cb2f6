#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "prover/circom/constraints/constraint_system.h"

// Builds constraint systems and witnesses from the same circuit code.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

// Linear combinations of wires, which make up the rows of a constraint system.
namespace math = prover::math;

// A wire of a circuit under construction. Wires are numbered in order of creation; wire 0 is the
// constant 1. The builder's finish functions assign the final numbers.
struct Wire {
  std::uint32_t index = 0;
  friend bool operator==(Wire, Wire) = default;
};

// A sum of coefficient * wire. A constant is a multiple of wire 0.
// Invariant: terms are sorted by wire, each wire occurs at most once, and no coefficient is zero.
// So equal functions have equal terms.
class Linear {
 public:
  Linear() = default;  // The default value is zero.
  Linear(Wire wire) : terms_{{wire.index, math::Fr::one()}} {}
  static Linear constant(const math::Fr& value);
  // Accepts terms in any order, and adds the coefficients of equal wires.
  static Linear from_terms(std::vector<prover::circom::Term> terms);
  // Returns the sum of coefficients[i] * parts[i]. REQUIRES: both spans have the same size.
  static Linear weighted_sum(std::span<const math::Fr> coefficients, std::span<const Linear> parts);

  [[nodiscard]] std::span<const prover::circom::Term> terms() const { return terms_; }
  [[nodiscard]] bool is_constant() const {
    return terms_.empty() || (terms_.size() == 1 && terms_[0].wire == 0);
  }
  // Returns the coefficient of wire 0.
  [[nodiscard]] math::Fr constant_part() const {
    return !terms_.empty() && terms_[0].wire == 0 ? terms_[0].coefficient : math::Fr::zero();
  }

  friend Linear operator+(const Linear& a, const Linear& b) { return sum(a, math::Fr::one(), b); }
  friend Linear operator-(const Linear& a, const Linear& b) { return sum(a, -math::Fr::one(), b); }
  friend Linear operator*(const math::Fr& factor, const Linear& a) { return sum({}, factor, a); }
  friend bool operator==(const Linear&, const Linear&) = default;

 private:
  // Returns a + factor * b.
  static Linear sum(const Linear& a, const math::Fr& factor, const Linear& b);

  std::vector<prover::circom::Term> terms_;
};

namespace circom = prover::circom;

enum class WireKind : std::uint8_t { output, public_input, private_input, inner };

// Records the constraint system of a circuit, or computes a witness for it. The same code runs in
// both cases and must create the same wires in the same order, whatever their values.
//   Purpose::constraints  records the rows and ignores all values
//   Purpose::witness      records the values, in memory that is wiped, and no rows
// The require_* functions add constraints. In a witness run, they also record the first violation.
// A builder is not thread-safe.
class Builder {
 public:
  enum class Purpose : std::uint8_t { constraints, witness };
  explicit Builder(Purpose purpose);

  [[nodiscard]] bool has_values() const { return purpose_ == Purpose::witness; }

  [[nodiscard]] std::size_t wire_count() const { return kinds_.size(); }

  Wire add_wire(WireKind kind, const math::Fr& value);
  // These return the value in a witness run, and otherwise zero.
  [[nodiscard]] math::Fr value_of(const Linear& linear) const;
  [[nodiscard]] math::Fr value_of(Wire wire) const;

  // Returns a * b. Adds one constraint and one inner wire, or none if a factor is constant.
  Linear multiply(const Linear& a, const Linear& b);

  // Adds the constraint a * b = c without checking the values. The caller must satisfy it.
  void constrain(const Linear& a, const Linear& b, const Linear& c) {
    constrain(a.terms(), b.terms(), c.terms());
  }
  void constrain(std::span<const circom::Term> a, std::span<const circom::Term> b,
                 std::span<const circom::Term> c);

  // Constrains a and b to be equal. `violation` is the message if they are not.
  // REQUIRES: a - b is not constant.
  void require_equal(const Linear& a, const Linear& b, std::string_view violation);
  // Records a violation. Only the first message is kept. It must not contain private values.
  void report_violation(std::string_view violation);

  // Returns the values of the outputs, then of the public inputs.
  // REQUIRES: this is a witness run.
  [[nodiscard]] std::vector<math::Fr> public_values() const;
  // Only a witness run can have a violation.
  [[nodiscard]] const std::optional<std::string>& violation() const { return violation_; }

  // Returns the system with its wires in circom's order. REQUIRES: this is a constraints run.
  [[nodiscard]] circom::ConstraintSystem finish_system() &&;
  // Returns the values in circom's order. They satisfy the constraint system if and only if there
  // is no violation. REQUIRES: this is a witness run.
  [[nodiscard]] circom::Witness finish_witness() &&;

 private:
  // Returns each wire's index in circom's order.
  [[nodiscard]] std::vector<std::uint32_t> final_order() const;
  [[nodiscard]] std::uint32_t count(WireKind kind) const;
  void grow();

  Purpose purpose_;
  std::vector<WireKind> kinds_;  // The kind of each wire, in order of creation. Entry 0 is unused.
  base::SecretVector<math::Fr> values_;  // The value of each wire, followed by spare capacity.
  circom::SparseMatrix a_, b_, c_;
  std::optional<std::string> violation_;
};

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
