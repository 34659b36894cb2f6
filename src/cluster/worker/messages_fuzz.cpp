#include "base/assert.h"
#include "cluster/rpc/statement_message.h"
#include "cluster/worker/messages.h"

// The first byte says whether the rest is a coordinator's instruction or a result from the disk.
// Checks that a result that is accepted can be written and read again.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp;
  if (size == 0) return 0;
  const int message_size = static_cast<int>(size - 1);
  if (data[0] == 'i') {
    v1::Instruction instruction;
    if (!instruction.ParseFromArray(data + 1, message_size)) return 0;
    (void)cluster::worker::read_instruction(instruction);
    (void)cluster::rpc::read_statement(instruction.assign().statement());
    return 0;
  }
  v1::WorkerEvent event;
  if (!event.ParseFromArray(data + 1, message_size)) return 0;
  const auto result = cluster::worker::read_result(event);
  if (!result.ok()) return 0;
  const auto again =
      cluster::worker::read_result(cluster::worker::write_result(result->first, result->second));
  ZKP_ASSERT(again.ok() && *again == *result);
  return 0;
}
