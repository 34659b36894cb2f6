#include <cstdint>

#include "base/bytes.h"
#include "cluster/consensus/raft/address.h"
#include "cluster/consensus/raft/handshake.h"
#include "cluster/consensus/raft/records.h"

// Fuzzes the decoder that the first byte selects. What it accepts must survive a round trip.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp::cluster::consensus::raft;
  if (size == 0) return 0;
  const zkp::base::ByteView bytes{data + 1, size - 1};
  switch (data[0]) {
    case 'a':
      if (const auto member = decode_address(zkp::base::as_text(bytes))) {
        ZKP_ASSERT(*encode_address(*member) == zkp::base::as_text(bytes));
      }
      break;
    case 'h':
      if (bytes.size() < kHelloHeaderBytes) break;
      (void)decode_hello_header(bytes);
      if (const auto hello = decode_hello(bytes.subspan(kHelloHeaderBytes))) {
        ZKP_ASSERT(!hello->sender.id.empty());
      }
      break;
    case 'c':
      if (const auto command = decode_command(bytes)) {
        const auto again = decode_command(encode_command(*command));
        ZKP_ASSERT(again.ok() && again->worker_id == command->worker_id &&
                   again->record == command->record);
      }
      break;
    default:
      if (const auto workers = decode_snapshot(bytes)) {
        const auto again = decode_snapshot(encode_snapshot(*workers));
        ZKP_ASSERT(again.ok() && *again == *workers);
      }
  }
  return 0;
}
