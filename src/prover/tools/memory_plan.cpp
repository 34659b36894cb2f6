#include "prover/tools/memory_plan.h"

#include <algorithm>

#include "base/assert.h"
#include "base/size.h"

namespace zkp::prover::tools::trusted_setup {

// The constants are measured memory use. test/interop/powers.mjs checks that the limit holds.
MemoryPlan::MemoryPlan(std::uint64_t memory_bytes, unsigned cores) {
  constexpr std::uint64_t kProgramBytes = 20 << 20, kThreadBytes = 4 << 20;
  // An operation has this many arrays of a piece's size, counting those that malloc keeps.
  constexpr std::uint64_t kArrays = 12;
  ZKP_ASSERT(memory_bytes >= kMinBytes && cores > 0);
  const std::uint64_t free_bytes = memory_bytes - kProgramBytes;
  threads =
      static_cast<unsigned>(std::min<std::uint64_t>(cores, free_bytes * 2 / 3 / kThreadBytes));
  piece_bytes = base::to_size(
      std::min<std::uint64_t>((free_bytes - threads * kThreadBytes) / kArrays, SIZE_MAX));
}

}  // namespace zkp::prover::tools::trusted_setup
