#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "prover/witness/wasm/module.h"

// The code that witness programs are translated to: instructions for registers instead of
// WebAssembly's operand stack, in which each call of one of circom's field functions is a single
// instruction.
namespace zkp::prover::witness {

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
  // With one operand:
  negate,
  invert,
  bit_not,
  logical_not,
};
constexpr bool is_unary(FieldOperator op) { return op >= FieldOperator::negate; }

// Operands are a, b and c; `address` is the number of a byte in the program's memory.
enum class Kind : std::uint8_t {
  move,         // to = a
  constant,     // to = the 64-bit number in the offsets of a (lower half) and b
  integer,      // to = a `detail` b, where detail is the opcode of WebAssembly's operator
  select,       // to = c != 0 ? a : b
  load,         // to = memory at a + offset of c; detail is the opcode, which says how many bytes
  store,        // memory at a + offset of c = b; the same
  memory_size,  // to = the size in pages
  memory_grow,  // to = the old size in pages, or -1; a is how many to add
  // The offset of c is the position of an instruction.
  jump,
  jump_if,      // if a != 0
  jump_unless,  // if a == 0
  // The called function's registers begin with register `to` of the caller: first 0, then the
  // arguments. The result replaces the 0.
  call,           // detail unused; the offset of c is the function
  call_indirect,  // a is the position in the table; the offset of c is the type
  // detail is the Import; a, b and c are its arguments 0, 4 and 5; registers from `to` on are free
  call_import,
  leave,  // returns a
  unreachable,
  // On field elements. a, b and c are their addresses.
  field,             // a = b `detail` c, where detail is a FieldOperator
  field_copy,        // a = b
  field_copy_many,   // c elements from b to a
  field_is_true,     // to = a != 0
  field_to_integer,  // to = the lower 32 bits of a, which is negative above r / 2
  field_to_limbs,    // stores a as its limbs in standard form; the value stays the same
};

struct Instruction {
  Kind kind;
  std::uint8_t detail = 0;
  std::uint16_t to = 0;
  // An operand is the sum of a register and an offset. Register 0 is always 0.
  std::array<std::uint16_t, 3> registers{};
  std::array<std::int32_t, 3> offsets{};
};

struct Function {
  std::uint32_t start = 0, end = 0;  // positions of its instructions
  FunctionType type;
  std::uint32_t type_index = 0;
  std::uint16_t locals = 0;       // including parameters; they begin with register 1
  std::uint16_t registers = 0;    // including those of its calls' arguments
  bool prepares_message = false;  // only writes a text for print_error_message or the log
};

struct Code {
  std::vector<Instruction> instructions;
  std::vector<Function> functions;  // that are not imported; function index minus imports
};

}  // namespace zkp::prover::witness
