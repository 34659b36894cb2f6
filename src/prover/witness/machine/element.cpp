#include "prover/witness/machine/element.h"

#include <limits>

namespace zkp::prover::witness::inline ZKP_CURVE {
namespace {

using field::Fr;

void set_standard(Element& to, const Uint256& value) {
  if ((value[1] | value[2] | value[3]) == 0 &&
      value[0] <= std::numeric_limits<std::int32_t>::max()) {
    to.value = static_cast<std::int32_t>(value[0]);
    to.form = 0;
    return;
  }
  to.form = Element::kLong;
  for (std::size_t i = 0; i < 4; ++i) to.limbs[i] = value[i];
}

void set_montgomery(Element& to, const Fr& value) {
  to.form = Element::kLong | Element::kMontgomery;
  for (std::size_t i = 0; i < 4; ++i) to.limbs[i] = value.limb[i];
}

void set_integer(Element& to, std::int64_t value) {
  if (value == static_cast<std::int32_t>(value)) {
    to.value = static_cast<std::int32_t>(value);
    to.form = 0;
    return;
  }
  set_standard(to, from_signed(value));
}

// Returns the limbs modulo r, because the program may have stored any 256-bit number.
Uint256 reduced_limbs(const Element& element) {
  static_assert(kFieldBits < 256, "reducing any 256-bit number in this way needs a spare bit");
  const Uint256 limbs{element.limbs[0], element.limbs[1], element.limbs[2], element.limbs[3]};
  if (field::less_than(limbs, Fr::kModulus)) return limbs;
  return Fr::montgomery_multiply(Fr::kR, limbs);
}

// Tries the fast path for short operands, and returns whether it has set `result`.
bool apply_short(FieldOperator op, std::int64_t a, std::int64_t b, Element& result) {
  switch (op) {
    case FieldOperator::add:
      set_integer(result, a + b);
      return true;
    case FieldOperator::subtract:
      set_integer(result, a - b);
      return true;
    case FieldOperator::multiply:
      set_integer(result, a * b);
      return true;
    case FieldOperator::equal:
      set_integer(result, a == b ? 1 : 0);
      return true;
    case FieldOperator::not_equal:
      set_integer(result, a != b ? 1 : 0);
      return true;
    case FieldOperator::less:
      set_integer(result, a < b ? 1 : 0);
      return true;
    case FieldOperator::greater:
      set_integer(result, a > b ? 1 : 0);
      return true;
    case FieldOperator::less_or_equal:
      set_integer(result, a <= b ? 1 : 0);
      return true;
    case FieldOperator::greater_or_equal:
      set_integer(result, a >= b ? 1 : 0);
      return true;
    case FieldOperator::negate:
      set_integer(result, -a);
      return true;
    default:
      break;
  }
  if (a < 0 || b < 0) return false;
  switch (op) {
    case FieldOperator::bit_and:
      set_integer(result, a & b);
      return true;
    case FieldOperator::bit_or:
      set_integer(result, a | b);
      return true;
    case FieldOperator::bit_xor:
      set_integer(result, a ^ b);
      return true;
    case FieldOperator::integer_divide:
    case FieldOperator::modulo:
      if (b == 0) return false;
      set_integer(result, op == FieldOperator::modulo ? a % b : a / b);
      return true;
    case FieldOperator::shift_right:
      set_integer(result, b < 32 ? a >> b : 0);
      return true;
    case FieldOperator::shift_left:
      if (b > 31) return false;
      set_integer(result, a << b);
      return true;
    default:
      return false;
  }
}

bool prefers_montgomery(const Element& element) {
  return element.is_long() && (element.form & Element::kMontgomery) != 0;
}

void set_sum(Element& result, const Element& a, const Element& b) {
  if (prefers_montgomery(a) || prefers_montgomery(b)) {
    set_montgomery(result, a.montgomery() + b.montgomery());
  } else {
    // Addition works in either form.
    set_standard(result, (Fr{a.standard()} + Fr{b.standard()}).limb);
  }
}

void set_difference(Element& result, const Element& a, const Element& b) {
  if (prefers_montgomery(a) || prefers_montgomery(b)) {
    set_montgomery(result, a.montgomery() - b.montgomery());
  } else {
    set_standard(result, (Fr{a.standard()} - Fr{b.standard()}).limb);
  }
}

bool are_equal(const Element& a, const Element& b) {
  if ((a.form & b.form & Element::kMontgomery) != 0) return a.montgomery() == b.montgomery();
  return a.standard() == b.standard();
}

}  // namespace

Element Element::from_standard(const Uint256& value) {
  Element element;
  set_standard(element, value);
  return element;
}

bool Element::is_true() const {
  if (!is_long()) return value != 0;
  return (limbs[0] | limbs[1] | limbs[2] | limbs[3]) != 0;
}

Uint256 Element::standard() const {
  if (!is_long()) return from_signed(value);
  const Uint256 stored = reduced_limbs(*this);
  return (form & kMontgomery) != 0 ? Fr{stored}.to_standard() : stored;
}

Fr Element::montgomery() const {
  if ((form & kMontgomery) != 0) return Fr{reduced_limbs(*this)};
  return Fr::from_standard(standard());
}

std::uint32_t Element::to_integer() const {
  if (!is_long()) return static_cast<std::uint32_t>(value);
  const Uint256 number = standard();
  if (!is_negative(number)) return static_cast<std::uint32_t>(number[0]);
  return std::uint32_t{0} - static_cast<std::uint32_t>(negative_of(number)[0]);
}

bool apply(FieldOperator op, const Element& a, const Element& b, Element& result) {
  if (!a.is_long() && (is_unary(op) || !b.is_long()) &&
      apply_short(op, a.value, is_unary(op) ? 0 : b.value, result)) {
    return true;
  }
  const auto set_bool = [&](bool value) { set_integer(result, value ? 1 : 0); };
  switch (op) {
    case FieldOperator::add:
      set_sum(result, a, b);
      break;
    case FieldOperator::subtract:
      set_difference(result, a, b);
      break;
    case FieldOperator::multiply:
      set_montgomery(result, a.montgomery() * b.montgomery());
      break;
    case FieldOperator::divide:
      set_montgomery(result, a.montgomery() * b.montgomery().inverse());
      break;
    case FieldOperator::invert:
      set_montgomery(result, a.montgomery().inverse());
      break;
    case FieldOperator::power:
      set_montgomery(result, a.montgomery().power(b.standard()));
      break;
    case FieldOperator::integer_divide:
    case FieldOperator::modulo: {
      const Uint256 divisor = b.standard();
      if (divisor == Uint256{}) return false;
      const Division division = divide(a.standard(), divisor);
      set_standard(result, op == FieldOperator::modulo ? division.remainder : division.quotient);
      break;
    }
    case FieldOperator::shift_left:
      set_standard(result, shift(a.standard(), b.standard()));
      break;
    case FieldOperator::shift_right:
      set_standard(result, shift(a.standard(), negative_of(b.standard())));
      break;
    case FieldOperator::bit_and:
      set_standard(result, bit_and(a.standard(), b.standard()));
      break;
    case FieldOperator::bit_or:
      set_standard(result, bit_or(a.standard(), b.standard()));
      break;
    case FieldOperator::bit_xor:
      set_standard(result, bit_xor(a.standard(), b.standard()));
      break;
    case FieldOperator::bit_not:
      set_standard(result, bit_not(a.standard()));
      break;
    case FieldOperator::logical_and:
      set_bool(a.is_true() && b.is_true());
      break;
    case FieldOperator::logical_or:
      set_bool(a.is_true() || b.is_true());
      break;
    case FieldOperator::logical_not:
      set_bool(!a.is_true());
      break;
    case FieldOperator::equal:
      set_bool(are_equal(a, b));
      break;
    case FieldOperator::not_equal:
      set_bool(!are_equal(a, b));
      break;
    case FieldOperator::less:
      set_bool(less_signed(a.standard(), b.standard()));
      break;
    case FieldOperator::greater:
      set_bool(less_signed(b.standard(), a.standard()));
      break;
    case FieldOperator::less_or_equal:
      set_bool(!less_signed(b.standard(), a.standard()));
      break;
    case FieldOperator::greater_or_equal:
      set_bool(!less_signed(a.standard(), b.standard()));
      break;
    case FieldOperator::negate:
      set_standard(result, negative_of(a.standard()));
      break;
  }
  return true;
}

}  // namespace zkp::prover::witness::inline ZKP_CURVE
