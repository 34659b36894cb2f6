#include "base/assert.h"
#include "base/bytes.h"
#include "base/json/json_text.h"
#include "prover/tools/solidity/key_in_contract.h"

// Looks for a verification key in any Solidity source. A key that is found must be valid JSON.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const zkp::prover::tools::solidity::SourceTokens tokens(zkp::base::as_text({data, size}));
  ZKP_ASSERT(tokens.has_code_of(tokens));
  if (const auto key = key_in_contract(tokens)) ZKP_ASSERT(zkp::base::parse_json(*key).ok());
  return 0;
}
