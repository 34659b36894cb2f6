#pragma once

#include <cstdint>
#include <span>

#include "prover/circom/witness/machine/element.h"

// The interpreter's inner loop. circom writes the same few sequences of instructions for every
// index, assignment and loop. A "shortcut" runs such a sequence with one dispatch, and passes the
// results on in the processor's registers. Other interpreters call this a superinstruction.
//
// A shortcut is only a mark on its first instruction. The instructions stay as they are, so a jump
// can lead into the middle of a sequence, and other readers of the code ignore the marks. Shortcuts
// have exactly the effect of their instructions, and report no errors: they stop before an
// instruction that could fail, and leave it to their caller.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// Calculates with symbols (see Element::kSymbol), which shortcuts themselves only copy.
class SymbolOperators {
 public:
  // Works like apply(). Returns false, and changes nothing, to stop the shortcut.
  virtual bool apply(FieldOperator op, const Element& a, const Element& b, Element& result) = 0;

 protected:
  ~SymbolOperators() = default;
};

// Marks each instruction with the longest shortcut that begins there.
void mark_shortcuts(Code& code);

// Runs shortcuts from `next` on, and lowers `budget` by about one for each instruction.
// Returns the first instruction that has not run, because it has no shortcut, it could fail, it
// needs the value of a symbol, or the budget is negative.
// REQUIRES: `registers` are those of the function that contains `next`.
const Instruction* run_shortcuts(const Code& code, const Instruction* next,
                                 std::uint64_t* registers, std::span<std::uint8_t> memory,
                                 std::int64_t& budget, SymbolOperators* symbols = nullptr);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
