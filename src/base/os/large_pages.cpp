#include "base/os/large_pages.h"

#if defined(__linux__)
#include <cstdint>
#include <unistd.h>

#include <sys/mman.h>
#endif

namespace zkp::base {

#if defined(__linux__)
void ask_for_large_pages(void* memory, std::size_t size_bytes) {
  if (size_bytes < kLargeBlockBytes) return;
  const auto begin = reinterpret_cast<std::uintptr_t>(memory);
  const auto page = static_cast<std::uintptr_t>(::sysconf(_SC_PAGESIZE));
  const std::uintptr_t first_page = (begin + page - 1) / page * page;
  ::madvise(reinterpret_cast<void*>(first_page), begin + size_bytes - first_page, MADV_HUGEPAGE);
}

void ask_for_pages_now(void* memory, std::size_t size_bytes) {
  constexpr std::size_t kMinBytes = 512 << 10;  // malloc usually has the pages of smaller blocks.
  constexpr int kPopulateWrite = 23;            // Older headers lack MADV_POPULATE_WRITE.
  if (size_bytes < kMinBytes) return;
  const auto begin = reinterpret_cast<std::uintptr_t>(memory);
  const auto first_page = begin - begin % static_cast<std::uintptr_t>(::sysconf(_SC_PAGESIZE));
  ::madvise(reinterpret_cast<void*>(first_page), begin + size_bytes - first_page, kPopulateWrite);
}
#else
void ask_for_large_pages(void* /*memory*/, std::size_t /*size_bytes*/) {}
void ask_for_pages_now(void* /*memory*/, std::size_t /*size_bytes*/) {}
#endif

}  // namespace zkp::base
