#include "base/assert.h"
#include "base/hex.h"
#include "prover/tools/solidity/bytecode.h"

// Reads any text as a file with bytecode, and any bytes as code, which must then contain them.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using zkp::prover::tools::solidity::Bytecode;
  const zkp::base::ByteView bytes(data, size);
  (void)Bytecode::parse(zkp::base::as_text(bytes));
  const auto code = Bytecode::parse("0x" + zkp::base::to_hex(bytes));
  ZKP_ASSERT(code && code->has_number(bytes) && code->empty() == bytes.empty());
  return 0;
}
