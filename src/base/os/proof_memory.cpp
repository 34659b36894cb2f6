#include "base/os/proof_memory.h"

#include <cstdlib>
#if defined(__GLIBC__)
#include <malloc.h>
#endif

#include "base/os/large_pages.h"

namespace zkp::base {

void keep_memory_for_proofs() {
#if defined(__GLIBC__)
  mallopt(M_MMAP_THRESHOLD, 4 << 20);
  mallopt(M_TRIM_THRESHOLD, 32 << 20);
  mallopt(M_ARENA_MAX, 1);  // Each further heap could keep as much.
#endif
}

// A hint holds only for addresses that the heap already has. So the heap grows once, by addresses
// that take no memory until they are used. They are fewer than malloc would give back.
void keep_memory_for_one_proof() {
  keep_memory_for_proofs();
#if defined(__GLIBC__)
  constexpr int kHeapBytes = 30 << 20;
  mallopt(M_MMAP_THRESHOLD, kHeapBytes + (1 << 20));
  // NOLINTBEGIN(cppcoreguidelines-no-malloc)
  if (void* const block = std::malloc(kHeapBytes)) {
    ask_for_large_pages(block, kHeapBytes);
    std::free(block);
  }
  // NOLINTEND(cppcoreguidelines-no-malloc)
  mallopt(M_MMAP_THRESHOLD, 8 << 20);
#endif
}

}  // namespace zkp::base
