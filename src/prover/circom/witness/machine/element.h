#pragma once

#include <cstdint>

#include "prover/circom/witness/machine/integers.h"
#include "prover/circom/witness/wasm/code.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// A field element as circom's programs store it in their memory. It need not be aligned.
// Source: the functions named Fr_... in the programs.
struct [[gnu::packed]] Element {
  // This bit of `form` marks a "long" element, stored in `limbs`. A "short" one fits into `value`.
  static constexpr std::uint32_t kLong = 0x80000000;
  // If this bit of `form` is set, `limbs` holds the element in Montgomery form, even for a short
  // element. Otherwise, the limbs of a long element are in standard form.
  static constexpr std::uint32_t kMontgomery = 0x40000000;
  // No program writes this `form`. While a program is unrolled, it marks an element that depends on
  // the inputs, and `value` then says which expression it is.
  static constexpr std::uint32_t kSymbol = kLong | 0x1d5e3b97;

  std::int32_t value = 0;
  std::uint32_t form = 0;
  std::uint64_t limbs[4] = {};  // NOLINT(*-avoid-c-arrays): std::array is not packed

  static constexpr std::size_t kBytes = 40;

  static Element from_standard(const Uint256& value);  // REQUIRES: `value` is less than r.

  [[nodiscard]] bool is_long() const { return (form & kLong) != 0; }
  [[nodiscard]] bool is_symbol() const { return form == kSymbol; }
  // Every element except 0 is true.
  [[nodiscard]] bool is_true() const {
    return is_long() ? (limbs[0] | limbs[1] | limbs[2] | limbs[3]) != 0 : value != 0;
  }
  [[nodiscard]] Uint256 standard() const;
  [[nodiscard]] math::Fr montgomery() const;
  // Returns the lower 32 bits of the signed number that the element stands for.
  [[nodiscard]] std::uint32_t to_integer() const;
};
static_assert(sizeof(Element) == Element::kBytes);

// Sets `result` to a `op` b. Unary operators ignore `b`. Returns false for an integer division by
// zero, on which circom's programs trap.
bool apply(FieldOperator op, const Element& a, const Element& b, Element& result);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
