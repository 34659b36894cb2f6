#pragma once

#include <cstddef>
#include <cstdint>
#include <unistd.h>

#include <sys/mman.h>

namespace zkp::base {

// A block of this size surely contains a whole large page.
inline constexpr std::size_t kLargeBlockBytes = 4 << 20;

// Asks the system for large pages if the block is large. In a virtual machine, page faults of small
// pages can take a third of the time of a proof. This is only a hint: an error has no consequences.
inline void ask_for_large_pages(void* memory, std::size_t size_bytes) {
  if (size_bytes < kLargeBlockBytes) return;
  const auto begin = reinterpret_cast<std::uintptr_t>(memory);
  const auto page = static_cast<std::uintptr_t>(::sysconf(_SC_PAGESIZE));
  const std::uintptr_t first_page = (begin + page - 1) / page * page;
  ::madvise(reinterpret_cast<void*>(first_page), begin + size_bytes - first_page, MADV_HUGEPAGE);
}

// Asks the system for all pages of a block at once, which takes half the time of a page fault for
// each. This is only a hint too. It is meant for a new block that is about to be written.
inline void ask_for_pages_now([[maybe_unused]] void* memory,
                              [[maybe_unused]] std::size_t size_bytes) {
#if defined(__linux__)
  constexpr std::size_t kMinBytes = 512 << 10;  // malloc usually has the pages of smaller blocks.
  constexpr int kPopulateWrite = 23;            // Older headers lack MADV_POPULATE_WRITE.
  if (size_bytes < kMinBytes) return;
  const auto begin = reinterpret_cast<std::uintptr_t>(memory);
  const auto first_page = begin - begin % static_cast<std::uintptr_t>(::sysconf(_SC_PAGESIZE));
  ::madvise(reinterpret_cast<void*>(first_page), begin + size_bytes - first_page, kPopulateWrite);
#endif
}

}  // namespace zkp::base
