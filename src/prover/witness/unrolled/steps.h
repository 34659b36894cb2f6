#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <vector>

#include "base/secret.h"
#include "prover/circuit/constraint_system.h"
#include "prover/witness/circom/inputs.h"
#include "prover/witness/unrolled/unroll.h"

namespace zkp::prover::witness {

// The operations of an unrolled program. Each value has a place in one of two arrays: `small` for
// integers of 64 bits with sign, and `wide` for field elements in standard or Montgomery form.
enum class StepKind : std::uint8_t {
  // small = small ... small
  add,
  subtract,
  multiply,
  divide,     // also by 0, which gives 0
  remainder,  // the same
  bit_and,
  bit_or,
  bit_xor,
  shift_left,
  shift_right,
  equal,
  less,
  less_or_equal,
  select,  // c != 0 ? a : b
  // wide = wide ... wide; the first two in any form
  wide_add,
  wide_subtract,
  wide_multiply,  // Montgomery form
  wide_invert,
  wide_power,  // b in standard form
  // The others in standard form.
  wide_divide,
  wide_remainder,
  wide_and,
  wide_or,
  wide_xor,
  wide_not,
  wide_shift_left,  // b is small
  wide_shift_right,
  wide_shift,   // b is wide, and may be negative
  wide_select,  // in any form; c is small
  // small = wide ... wide
  wide_equal,  // both in the same form
  wide_less,   // standard form
  wide_bits,   // the b lowest bits of a >> c
  // conversions
  to_montgomery,
  to_standard,
  small_to_standard,
  small_to_montgomery,
  standard_to_small,  // of numbers from 0 to 2^62
  // wire `to` = a
  write_small,
  write_standard,
  write_montgomery,
  // The program fails if a is 0.
  check,
};

struct Step {
  std::uint32_t kind : 8 = 0, c : 24 = 0;
  std::uint32_t to = 0, a = 0, b = 0;
};
static_assert(sizeof(Step) == 16);

// An unrolled program that is ready to run. Immutable; any thread.
struct Steps {
  std::vector<Signal> inputs;  // in the order of their values, which are the first wide places
  std::uint32_t witness_size = 0;
  // Constants are the first small places, and the wide ones after the inputs.
  std::vector<std::int64_t> small_constants;
  std::vector<Uint256> wide_constants;
  std::uint32_t small_places = 0, wide_places = 0;
  std::vector<Step> steps;
  bool omits_logs = true;  // the program may call log(), which steps cannot

  [[nodiscard]] std::uint64_t memory_bytes() const {
    return steps.size() * sizeof(Step) + small_constants.size() * sizeof(std::int64_t) +
           wide_constants.size() * sizeof(Uint256);
  }
  // Whether every place exists, and so run() stays within its memory.
  [[nodiscard]] bool is_valid() const;
};

// too_large if the program needs more places than a step can name.
base::Result<Steps> to_steps(const Unrolled& unrolled, std::span<const Signal> inputs);

// Calculates the witness. Returns nothing if a check fails; then the program itself has the answer.
// `values`: those of all inputs, in the order of steps.inputs. REQUIRES: steps.is_valid().
std::optional<circuit::Witness> run(const Steps& steps, std::span<const Uint256> values);

}  // namespace zkp::prover::witness
