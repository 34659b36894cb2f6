#include "ceremony/record/limits.h"
#include "ceremony/server/admission.h"
#include "ceremony/server/messages.h"
#include "ceremony/server/queue.h"
#include "ceremony/server/transfers.h"

// Reads any text as the body of a visit, as the headers Range and X-Forwarded-For, and as a saved queue.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp::ceremony;
  constexpr std::uint64_t kFileBytes = 1000;
  const std::string_view text = zkp::base::as_text({data, size});
  const auto visit = server::VisitRequest::parse(text);
  ZKP_ASSERT(!visit.ok() || check_contributor_name(visit->name.value_or("")).ok());
  const auto range = server::parse_range(text, kFileBytes);
  ZKP_ASSERT(!range || (range->offset < kFileBytes && range->size <= kFileBytes - range->offset));
  const std::string address = server::address_of({"192.0.2.1", text});
  ZKP_ASSERT(address.empty() || server::address_of({address, ""}).size() <= address.size());
  const std::string saved = server::text_of(server::parse_saved_queue(std::string(text)));
  ZKP_ASSERT(server::text_of(server::parse_saved_queue(saved)) == saved);
  return 0;
}
