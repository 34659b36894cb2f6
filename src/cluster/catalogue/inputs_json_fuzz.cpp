#include "base/crypto/constant_time.h"
#include "cluster/catalogue/inputs_json.h"

// Any bytes must give either an error, or inputs that survive being written and read again.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp;
  const auto inputs = cluster::catalogue::parse_inputs({data, size});
  if (!inputs.ok()) return 0;
  const auto written = cluster::catalogue::write_inputs(*inputs);
  const auto again = cluster::catalogue::parse_inputs(written.reveal());
  ZKP_ASSERT(again.ok());
  const auto written_again = cluster::catalogue::write_inputs(*again);
  ZKP_ASSERT(base::equal_constant_time(written.reveal(), written_again.reveal()));
  return 0;
}
