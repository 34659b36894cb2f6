#pragma once

#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "prover/witness/wasm/code.h"

namespace zkp::prover::explain {

// Tells, without running a template or function, where its statements store their results. A trace needs this
// for the writes that do not happen: those of a skipped branch, and those to the elements of an array
// that an index has not selected.
class PossibleWrites {
 public:
  // The address of a write is the sum of a register and an offset. The register is a local that the
  // function sets only at its start, such as the address of its variables, or 0 if the address is unknown.
  struct Write {
    const witness::Instruction* instruction = nullptr;
    std::uint16_t base = 0;
    std::uint32_t offset = 0;
    // This many elements are written. If it is 0, they are anywhere at or after the address.
    std::uint32_t count = 0;
  };

  // REQUIRES: `code` outlives this object.
  PossibleWrites(const witness::Code& code, const witness::Function& function);

  // Returns the writes of the instructions from `start` to before `end`.
  [[nodiscard]] std::span<const Write> between(const witness::Instruction* start,
                                               const witness::Instruction* end) const;
  // Returns the write for whose address this instruction calculates an index, or null.
  [[nodiscard]] const Write* indexed_by(const witness::Instruction& to_integer) const;

 private:
  std::vector<Write> writes_;
  std::unordered_map<const witness::Instruction*, std::size_t> positions_by_index_;
};

}  // namespace zkp::prover::explain
