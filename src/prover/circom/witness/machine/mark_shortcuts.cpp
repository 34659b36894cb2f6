#include <limits>
#include <vector>

#include "prover/circom/witness/machine/element.h"
#include "prover/circom/witness/machine/shortcut_table.h"
#include "prover/circom/witness/machine/shortcuts.h"

// Implements mark_shortcuts() of shortcuts.h, which finds the sequences of shortcut_table.h.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

using shortcut::Part;

Part part_of_operator(FieldOperator op) {
  switch (op) {
    case FieldOperator::add:
      return Part::field_add;
    case FieldOperator::subtract:
      return Part::field_subtract;
    case FieldOperator::multiply:
      return Part::field_multiply;
    case FieldOperator::less:
      return Part::field_less;
    case FieldOperator::equal:
      return Part::field_equal;
    case FieldOperator::shift_right:
      return Part::field_shift_right;
    case FieldOperator::bit_and:
      return Part::field_and;
    case FieldOperator::power:  // Machine counts it as many instructions.
      return Part::none;
    default:
      return Part::field;
  }
}

Part part_of(const Instruction& i) {
  constexpr std::uint8_t kLoad = 0x28, kStore = 0x36, kAdd = 0x6a, kMultiply = 0x6c;
  switch (i.kind) {
    case Kind::move:
      return Part::move;
    case Kind::integer:
      if (i.detail == kAdd) return Part::add;
      if (i.detail != kMultiply) return Part::integer;
      return i.registers[1] == 0 ? Part::scale : Part::multiply;
    case Kind::load:
      return i.detail == kLoad ? Part::load : Part::none;
    case Kind::store:
      return i.detail == kStore ? Part::store : Part::none;
    case Kind::jump:
      return Part::jump;
    case Kind::jump_if:
      return Part::jump_if;
    case Kind::jump_unless:
      return Part::jump_unless;
    case Kind::field:
      return part_of_operator(static_cast<FieldOperator>(i.detail));
    case Kind::field_copy:
      return i.shortcut_length > 1 ? Part::fill : Part::copy;
    case Kind::field_is_true:
      return Part::is_true;
    case Kind::field_to_integer:
      return Part::to_integer;
    default:
      return Part::none;
  }
}

bool is_chained(const Instruction& before, const Instruction& i) {
  const std::size_t operand = i.kind == Kind::field_copy || i.kind == Kind::store ? 1 : 0;
  if (i.kind >= Kind::field) {
    return before.kind == Kind::field && i.registers[operand] == before.registers[0] &&
           i.offsets[operand] == before.offsets[0];
  }
  const bool sets_register = before.kind == Kind::move || before.kind == Kind::integer ||
                             before.kind == Kind::load || before.kind == Kind::field_is_true ||
                             before.kind == Kind::field_to_integer;
  return sets_register && i.registers[operand] == before.to;
}

// Returns how many instructions from `i` on copy constants to consecutive elements.
// REQUIRES: `after` is the next instruction, and has its length.
std::uint8_t fill_length(const Instruction& i, const Instruction& after) {
  if (i.kind != Kind::field_copy || i.registers[1] != 0) return 0;
  const bool continues = after.registers[0] == i.registers[0] &&
                         after.offsets[0] == i.offsets[0] + std::int64_t{Element::kBytes} &&
                         after.shortcut_length < std::numeric_limits<std::uint8_t>::max();
  return continues ? static_cast<std::uint8_t>(after.shortcut_length + 1) : std::uint8_t{1};
}

// A row of the table, with its parts packed into a word. The first part is the lowest byte.
struct Pattern {
  std::uint64_t parts = 0, mask = 0;
  std::uint8_t row = 0;
};
using Patterns = std::array<std::vector<Pattern>, Part::field + 1>;

// Returns the rows that begin with each part, the last row first.
Patterns patterns_by_first_part() {
  static_assert(shortcut::kSequences.size() <= std::numeric_limits<std::uint8_t>::max());
  Patterns patterns;
  for (auto row = static_cast<std::uint8_t>(shortcut::kSequences.size() - 1); row > 0; --row) {
    Pattern pattern{.row = row};
    unsigned shift = 0;
    for (const std::uint8_t part : shortcut::kSequences[row]) {
      if (part == Part::none) break;
      pattern.parts |= std::uint64_t{part} << shift;
      pattern.mask |= std::uint64_t{part | (shortcut::kChained - 1U)} << shift;
      shift += 8;
    }
    patterns[shortcut::kSequences[row][0]].push_back(pattern);
  }
  return patterns;
}

}  // namespace

// No shortcut reaches into the next function, because each function ends with Kind::leave.
void mark_shortcuts(Code& code) {
  const Patterns patterns = patterns_by_first_part();
  std::uint64_t parts = 0;  // The parts of eight instructions from the current one on.
  for (std::size_t position = code.instructions.size(); position-- > 1;) {
    Instruction& i = code.instructions[position - 1];
    const Instruction& after = code.instructions[position];
    if (is_chained(i, after)) parts |= shortcut::kChained;
    i.shortcut_length = fill_length(i, after);
    const Part part = part_of(i);
    parts = parts << 8 | part;
    for (const Pattern& pattern : patterns[part]) {
      if ((parts & pattern.mask) != pattern.parts) continue;
      i.shortcut = pattern.row;
      break;
    }
  }
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
