#include <algorithm>
#include <cstdint>

#include "base/assert.h"
#include "cluster/consensus/raft/message_check.h"

// Fuzzes MessageCheck. What it passes on must be a prefix of the input, however the input is split.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using zkp::cluster::consensus::raft::MessageCheck;
  const zkp::base::ByteView bytes{data, size};
  const auto at_once = MessageCheck().take(bytes);
  MessageCheck check;
  zkp::base::Bytes passed;
  for (std::size_t i = 0; i < size; ++i) {
    const auto next = check.take(bytes.subspan(i, 1));
    if (!next) {
      ZKP_ASSERT(!at_once.ok());
      return 0;
    }
    passed.insert(passed.end(), next->begin(), next->end());
  }
  ZKP_ASSERT(at_once.ok() && *at_once == passed);
  ZKP_ASSERT(std::ranges::equal(passed, bytes.first(passed.size())));
  return 0;
}
