#include "base/assert.h"
#include "prover/tools/accepted_findings.h"

// Parses any file of accepted findings. Each accepted finding must have a reason.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (const auto accepted =
          zkp::prover::tools::check::read_accepted(zkp::base::as_text({data, size}))) {
    for (const auto& [id, reason] : *accepted) ZKP_ASSERT(!id.empty() && !reason.empty());
  }
  return 0;
}
