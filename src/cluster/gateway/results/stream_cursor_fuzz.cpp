#include "base/bytes.h"
#include "cluster/gateway/results/stream_cursor.h"

// Checks that any text is either rejected, or is the cursor of only one project.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp;
  using cluster::gateway::parse_stream_cursor;
  const std::string_view text = base::as_text({data, size});
  ZKP_ASSERT(!parse_stream_cursor(text, {"default"}).ok() ||
             !parse_stream_cursor(text, {"shop"}).ok());
  return 0;
}
