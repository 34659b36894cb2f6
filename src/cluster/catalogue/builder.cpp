#include "cluster/catalogue/builder.h"

#include <algorithm>
#include <array>
#include <utility>

namespace zkp::cluster::catalogue::inline ZKP_CURVE {
namespace {

constexpr std::size_t kFirstCapacity = 1024;

circom::SparseMatrix renumber(circom::SparseMatrix matrix, std::span<const std::uint32_t> order) {
  for (circom::Term& term : matrix.terms) term.wire = order[term.wire];
  for (std::size_t i = 0; i < matrix.row_count(); ++i) {
    const std::span<circom::Term> row =
        std::span(matrix.terms)
            .subspan(matrix.row_start[i], matrix.row_start[i + 1] - matrix.row_start[i]);
    if (!std::ranges::is_sorted(row, {}, &circom::Term::wire))
      std::ranges::sort(row, {}, &circom::Term::wire);
  }
  return matrix;
}

}  // namespace

Linear Linear::constant(const math::Fr& value) {
  Linear result;
  if (!value.is_zero()) result.terms_.push_back({0, value});
  return result;
}

Linear Linear::from_terms(std::vector<prover::circom::Term> terms) {
  std::ranges::sort(terms, {}, &prover::circom::Term::wire);
  Linear result;
  for (std::size_t i = 0; i < terms.size();) {
    prover::circom::Term merged = terms[i];
    for (++i; i < terms.size() && terms[i].wire == merged.wire; ++i) {
      merged.coefficient += terms[i].coefficient;
    }
    if (!merged.coefficient.is_zero()) result.terms_.push_back(merged);
  }
  return result;
}

Linear Linear::weighted_sum(std::span<const math::Fr> coefficients, std::span<const Linear> parts) {
  ZKP_ASSERT(coefficients.size() == parts.size());
  std::vector<prover::circom::Term> terms;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (coefficients[i].is_zero()) continue;
    for (const prover::circom::Term& term : parts[i].terms()) {
      terms.push_back({term.wire, coefficients[i] * term.coefficient});
    }
  }
  return from_terms(std::move(terms));
}

Linear Linear::sum(const Linear& a, const math::Fr& factor, const Linear& b) {
  Linear result;
  result.terms_.reserve(a.terms_.size() + b.terms_.size());
  const auto append = [&](std::uint32_t wire, const math::Fr& coefficient) {
    if (!coefficient.is_zero()) result.terms_.push_back({wire, coefficient});
  };
  std::size_t i = 0;
  for (const prover::circom::Term& term : b.terms_) {
    while (i < a.terms_.size() && a.terms_[i].wire < term.wire) {
      result.terms_.push_back(a.terms_[i++]);
    }
    math::Fr coefficient = factor * term.coefficient;
    if (i < a.terms_.size() && a.terms_[i].wire == term.wire) {
      coefficient += a.terms_[i++].coefficient;
    }
    append(term.wire, coefficient);
  }
  result.terms_.insert(result.terms_.end(), a.terms_.begin() + static_cast<std::ptrdiff_t>(i),
                       a.terms_.end());
  return result;
}

Builder::Builder(Purpose purpose) : purpose_(purpose), kinds_(1, WireKind::inner) {
  if (has_values()) {
    values_ = base::SecretVector<math::Fr>(kFirstCapacity);
    values_.reveal_mutable()[0] = math::Fr::one();
  }
}

// Doubles the capacity of values_. std::vector would leave copies of the values in freed memory.
void Builder::grow() {
  base::SecretVector<math::Fr> larger(2 * values_.size());
  std::ranges::copy(values_.reveal(), larger.reveal_mutable().begin());
  values_ = std::move(larger);
}

Wire Builder::add_wire(WireKind kind, const math::Fr& value) {
  const std::size_t index = kinds_.size();
  ZKP_ASSERT(index < UINT32_MAX);
  kinds_.push_back(kind);
  if (has_values()) {
    if (index == values_.size()) grow();
    values_.reveal_mutable()[index] = value;
  }
  return {static_cast<std::uint32_t>(index)};
}

math::Fr Builder::value_of(Wire wire) const {
  ZKP_ASSERT(wire.index < kinds_.size());
  return has_values() ? values_.reveal()[wire.index] : math::Fr::zero();
}

math::Fr Builder::value_of(const Linear& linear) const {
  if (!has_values()) return math::Fr::zero();
  math::Fr sum;
  for (const circom::Term& term : linear.terms())
    sum += term.coefficient * value_of(Wire{term.wire});
  return sum;
}

Linear Builder::multiply(const Linear& a, const Linear& b) {
  if (a.is_constant()) return a.constant_part() * b;
  if (b.is_constant()) return b.constant_part() * a;
  const Wire result = add_wire(WireKind::inner, value_of(a) * value_of(b));
  constrain(a, b, result);
  return result;
}

void Builder::constrain(std::span<const circom::Term> a, std::span<const circom::Term> b,
                        std::span<const circom::Term> c) {
  if (has_values()) return;
  a_.append_row(a);
  b_.append_row(b);
  c_.append_row(c);
}

void Builder::require_equal(const Linear& a, const Linear& b, std::string_view violation) {
  ZKP_ASSERT(!(a - b).is_constant());
  constrain(a, Linear(Wire{0}), b);
  if (has_values() && value_of(a) != value_of(b)) report_violation(violation);
}

void Builder::report_violation(std::string_view violation) {
  if (!violation_) violation_ = violation;
}

std::vector<math::Fr> Builder::public_values() const {
  ZKP_ASSERT(has_values());
  std::vector<math::Fr> values;
  for (const WireKind kind : {WireKind::output, WireKind::public_input}) {
    for (std::size_t i = 1; i < kinds_.size(); ++i) {
      if (kinds_[i] == kind) values.push_back(values_.reveal()[i]);
    }
  }
  return values;
}

std::vector<std::uint32_t> Builder::final_order() const {
  std::array<std::uint32_t, 4> next{};
  for (std::size_t i = 1; i < kinds_.size(); ++i) ++next[static_cast<std::size_t>(kinds_[i])];
  std::uint32_t start = 1;
  for (std::uint32_t& count : next) start += std::exchange(count, start);
  std::vector<std::uint32_t> order(kinds_.size());
  for (std::size_t i = 1; i < kinds_.size(); ++i) {
    order[i] = next[static_cast<std::size_t>(kinds_[i])]++;
  }
  return order;
}

std::uint32_t Builder::count(WireKind kind) const {
  return static_cast<std::uint32_t>(std::count(kinds_.begin() + 1, kinds_.end(), kind));
}

circom::ConstraintSystem Builder::finish_system() && {
  ZKP_ASSERT(!has_values());
  const std::vector<std::uint32_t> order = final_order();
  circom::ConstraintSystem system;
  system.wire_count = static_cast<std::uint32_t>(kinds_.size());
  system.public_output_count = count(WireKind::output);
  system.public_input_count = count(WireKind::public_input);
  system.private_input_count = count(WireKind::private_input);
  system.label_count = system.wire_count;
  system.a = renumber(std::move(a_), order);
  system.b = renumber(std::move(b_), order);
  system.c = renumber(std::move(c_), order);
  return system;
}

circom::Witness Builder::finish_witness() && {
  ZKP_ASSERT(has_values());
  const std::vector<std::uint32_t> order = final_order();
  circom::Witness witness(order.size());
  for (std::size_t i = 0; i < order.size(); ++i) {
    witness.reveal_mutable()[order[i]] = values_.reveal()[i].to_standard();
  }
  return witness;
}

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
