#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "prover/circom/constraints/constraint_system.h"
#include "prover/circom/witness/machine/log_lines.h"
#include "prover/circom/witness/unrolled/unroll.h"
#include "prover/math/kernels/kernels.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// The operations of an unrolled program. Each value has a "place", an index into one of two arrays:
// `small` holds signed 64-bit integers, and `wide` holds field elements in standard or Montgomery
// form. The members a, b and c of a Step are its operands, and `to` is its result.
enum class StepKind : std::uint8_t {
  // These have small operands and a small result.
  add,
  subtract,
  multiply,
  divide,     // A division by 0 gives 0.
  remainder,  // A division by 0 gives 0.
  bit_and,
  bit_or,
  bit_xor,
  shift_left,
  shift_right,
  equal,
  less,
  less_or_equal,
  select,  // c != 0 ? a : b
  // The steps below have wide operands and a wide result. Addition and subtraction work in either
  // form, and multiplication, inversion and powers need Montgomery form.
  wide_add,
  wide_subtract,
  wide_multiply,
  wide_invert,
  wide_power,  // The exponent b is in standard form.
  // The steps below have wide operands and a wide result in standard form.
  wide_divide,
  wide_remainder,
  wide_and,
  wide_or,
  wide_xor,
  wide_not,
  wide_shift_left,  // In this shift and the next, b is small.
  wide_shift_right,
  wide_shift,   // The step shifts left by b, which is wide and may be negative.
  wide_select,  // The step works in either form, and c is small.
  // These have wide operands and a small result.
  wide_equal,  // Both operands are in the same form.
  wide_less,   // Both operands are in standard form.
  wide_bits,   // The b lowest bits of a >> c, where b and c are numbers and not places.
  // These convert between the forms.
  to_montgomery,
  to_standard,
  small_to_standard,
  small_to_montgomery,
  standard_to_small,  // The value must be between 0 and 2^62.
  // These write a to the wire `to`.
  write_small,
  write_standard,
  write_montgomery,
  // This ends the run without a witness if a is 0.
  check,
};

struct Step {
  std::uint32_t kind : 8 = 0, c : 24 = 0;
  std::uint32_t to = 0, a = 0, b = 0;
};
static_assert(sizeof(Step) == 16);

// An unrolled program that is ready to run. It is immutable and thread-safe.
struct Steps {
  // The values of these inputs are the first wide places, in this order.
  std::vector<Signal> inputs;
  std::uint32_t witness_size = 0;
  // The constants fill the first small places, and the wide places after the inputs.
  std::vector<std::int64_t> small_constants;
  std::vector<Uint256> wide_constants;
  std::uint32_t small_places = 0, wide_places = 0;  // The lengths of the two arrays.
  std::vector<Step> steps;
  // See Unrolled. The values of `logged` are written like further wires after the witness.
  std::string log_texts;
  std::optional<bool> guesses_paths;  // Stored steps may not say.
  std::string place_of_guess;
  // The ranges that the wires have if all checks pass. Stored steps may have none.
  std::shared_ptr<const WireRanges> ranges;

  [[nodiscard]] std::size_t logged_count() const {
    return 2 * static_cast<std::size_t>(std::ranges::count(log_texts, '\0'));
  }
  [[nodiscard]] std::uint64_t memory_bytes() const {
    return steps.size() * sizeof(Step) + small_constants.size() * sizeof(std::int64_t) +
           wide_constants.size() * sizeof(Uint256) + log_texts.size() +
           (ranges ? ranges->size() * sizeof(ValueRange) : 0);
  }
  // Returns whether every place that a step names exists, so that run() stays within its memory.
  [[nodiscard]] bool is_valid() const;
};

// Compiles a graph into steps. Fails with too_large if it needs more places than a step can name.
base::Result<Steps> to_steps(const Unrolled& unrolled, std::span<const Signal> inputs);

// Calculates the witness from the values of all inputs, in the order of steps.inputs. Returns
// nothing if a check fails, in which case the caller must interpret the program. If `is_uniform`
// is set, no step branches on its values.
// REQUIRES: steps.is_valid() is true.
std::optional<Witness> run(const Steps& steps, std::span<const Uint256> values,
                           bool is_uniform = false, const math::Kernels* kernels = nullptr,
                           base::SecretVector<Uint256>* logged = nullptr);

// Gives the listener the lines that the program has logged. `logged` comes from run().
void report_log(const Steps& steps, std::span<const Uint256> logged,
                const LogLines::Listener& listener);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
