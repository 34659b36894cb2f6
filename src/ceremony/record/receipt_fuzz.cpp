#include "ceremony/record/verdict.h"

// Reads any text as a receipt, which includes single entries and whole records. What is accepted
// must be read back from its usual form.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp::ceremony;
  const auto receipt = TurnReceipt::parse(zkp::base::as_text({data, size}));
  if (!receipt.ok()) return 0;
  const TurnReceipt again = TurnReceipt::parse(receipt->text()).value();
  ZKP_ASSERT(std::ranges::equal(again.entries, receipt->entries, {}, &Entry::hash, &Entry::hash));
  Record record;
  static_cast<void>(record.extend(receipt->entries));
  if (!record.entries().empty()) static_cast<void>(judge(*receipt, record));
  return 0;
}
