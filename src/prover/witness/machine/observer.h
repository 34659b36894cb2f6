#pragma once

#include <array>
#include <cstdint>

#include "base/bytes.h"
#include "prover/witness/wasm/code.h"

namespace zkp::prover::witness {

// Watches a program while it is interpreted. `memory` is valid only during a call. The program is
// not trusted, and addresses have not been checked yet.
class Observer {
 public:
  virtual ~Observer() = default;

  // A function begins. Its caller will go on at `return_to`, which is null if the machine calls it.
  virtual void enter(std::uint32_t function, std::uint32_t first_argument,
                     const Instruction* return_to, base::ByteView memory) = 0;
  virtual void leave() = 0;

  // This is called before each instruction that works on field elements or calls an import. Returns null to
  // have it carried out, or else the instruction at which the function goes on.
  virtual const Instruction* step(const Instruction& instruction,
                                  const std::array<std::uint32_t, 3>& operands,
                                  base::ByteView memory) = 0;

  // The program has calculated all signals.
  virtual void finish(base::ByteView memory) = 0;
};

}  // namespace zkp::prover::witness
