#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "base/bytes.h"
#include "prover/circom/witness/wasm/module.h"

// The instruction set into which witness programs are translated. It uses registers instead of
// WebAssembly's operand stack, and a call of one of circom's field functions is one instruction.
namespace zkp::prover::circom::witness {

// circom's operators on field elements. Their functions are named Fr_add and so on.
enum class FieldOperator : std::uint8_t {
  add,
  subtract,
  multiply,
  divide,
  integer_divide,
  modulo,
  power,
  shift_left,
  shift_right,
  bit_and,
  bit_or,
  bit_xor,
  logical_and,
  logical_or,
  equal,
  not_equal,
  less,
  greater,
  less_or_equal,
  greater_or_equal,
  // The remaining operators are unary.
  negate,
  invert,
  bit_not,
  logical_not,
};
constexpr bool is_unary(FieldOperator op) { return op >= FieldOperator::negate; }

// The kinds of instructions. The comments call the three operands a, b and c, and `to` is the
// register for the result.
enum class Kind : std::uint8_t {
  move,         // to = a
  constant,     // to = the 64-bit number in the offsets of a (lower half) and b
  integer,      // to = a `detail` b, where detail is the opcode of WebAssembly's operator
  select,       // to = c != 0 ? a : b
  load,         // to = memory[a + offset of c], where detail is the opcode of the load
  store,        // memory[a + offset of c] = b, where detail is the opcode of the store
  memory_size,  // to = the size in pages
  memory_grow,  // to = the old size in pages, or -1, after adding a pages
  // The target of a jump is the instruction whose position is the offset of c.
  jump,
  jump_if,      // Jumps if a != 0.
  jump_unless,  // Jumps if a == 0.
  // The callee's registers begin at the caller's register `to`. The first is the callee's register
  // 0, which receives the result, and the arguments follow.
  call,           // The offset of c is the function.
  call_indirect,  // a is the position in the table, and the offset of c is the type.
  // This calls the Import `detail`. a, b and c are its arguments 0, 4 and 5, the only ones that
  // matter. Register `to` and all higher ones are free.
  call_import,
  leave,  // Returns a from the function.
  unreachable,
  // The remaining kinds work on the field elements at the addresses a, b and c.
  field,             // a = b `detail` c, where detail is a FieldOperator
  field_copy,        // a = b
  field_copy_many,   // Copies c elements from b to a.
  field_is_true,     // to = a != 0
  field_to_integer,  // to = the lower 32 bits of a, which is negative above r / 2
  field_to_limbs,    // Rewrites a as four 64-bit limbs in standard form.
};

struct Instruction {
  Kind kind;
  std::uint8_t detail = 0;
  std::uint16_t to = 0;
  // An operand is the sum of a register and an offset. Register 0 is always 0.
  std::array<std::uint16_t, 3> registers{};
  // The shortcut that begins at this instruction, or 0 (see machine/shortcuts.h). Some shortcuts
  // cover a number of similar instructions, which is `shortcut_length`.
  std::uint8_t shortcut = 0, shortcut_length = 0;
  std::array<std::int32_t, 3> offsets{};

  friend bool operator==(const Instruction&, const Instruction&) = default;
};
static_assert(sizeof(Instruction) == 24);

struct Function {
  std::uint32_t start = 0, end = 0;  // The positions of its first instruction, and after its last.
  FunctionType type;
  std::uint32_t type_index = 0;
  std::uint16_t locals = 0;       // The locals include the parameters, and begin at register 1.
  std::uint16_t registers = 0;    // This count includes the arguments of the function's calls.
  bool prepares_message = false;  // Whether it only writes a text for an error or the log.
};

struct Code {
  std::vector<Instruction> instructions;
  // A function's "position" in this list is its WebAssembly index minus the number of imports.
  std::vector<Function> functions;
};

}  // namespace zkp::prover::circom::witness
