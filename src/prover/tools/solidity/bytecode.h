#pragma once

#include <optional>
#include <string_view>

#include "base/bytes.h"

namespace zkp::prover::tools::solidity {

// The code of a contract for the Ethereum Virtual Machine.
class Bytecode {
 public:
  // Reads hexadecimal digits with or without 0x, an answer of eth_getCode, or an artifact of Foundry
  // or Hardhat. Returns nothing for other texts.
  static std::optional<Bytecode> parse(std::string_view text);

  [[nodiscard]] bool empty() const { return code_.empty(); }
  // Returns whether it has the instruction DELEGATECALL, with which a proxy runs other code.
  [[nodiscard]] bool delegates() const { return delegates_; }
  // Returns whether a big-endian number is in its data or in the operands of its instructions.
  [[nodiscard]] bool has_number(base::ByteView number) const;

 private:
  explicit Bytecode(base::Bytes code);

  base::Bytes code_;
  base::Bytes words_;  // The operands of PUSH32 in a row, among which a long constant can be split.
  bool delegates_ = false;
};

}  // namespace zkp::prover::tools::solidity
