#pragma once

#include <cstdint>

#include "prover/witness/machine/integers.h"
#include "prover/witness/wasm/code.h"

namespace zkp::prover::witness {

// A field element as circom's programs store it in their memory, at any address.
// Source: the functions named Fr_... in the programs.
struct [[gnu::packed]] Element {
  // `value` is the element, if it fits; otherwise `limbs` is.
  static constexpr std::uint32_t kLong = 0x80000000;
  // `limbs` is in Montgomery form, otherwise in standard form. For short elements: whether `limbs`
  // is the element, too.
  static constexpr std::uint32_t kMontgomery = 0x40000000;

  std::int32_t value = 0;
  std::uint32_t form = 0;
  std::uint64_t limbs[4] = {};  // NOLINT(*-avoid-c-arrays): std::array is not packed

  static constexpr std::size_t kBytes = 40;

  static Element from_standard(const Uint256& value);  // REQUIRES: value < r

  [[nodiscard]] bool is_long() const { return (form & kLong) != 0; }
  [[nodiscard]] bool is_true() const;  // not 0
  [[nodiscard]] Uint256 standard() const;
  [[nodiscard]] field::Fr montgomery() const;
  // The lower 32 bits of the element as a signed number.
  [[nodiscard]] std::uint32_t to_integer() const;
};
static_assert(sizeof(Element) == Element::kBytes);

// Calculates a `op` b; `b` is ignored if the operator has one operand. Returns nothing for a division
// of integers by zero, where circom's programs trap.
bool apply(FieldOperator op, const Element& a, const Element& b, Element& result);

}  // namespace zkp::prover::witness
