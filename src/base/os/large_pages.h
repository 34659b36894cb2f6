#pragma once

#include <cstddef>
#include <cstdint>
#include <unistd.h>

#include <sys/mman.h>

namespace zkp::base {

// Asks the system for large pages if the block is large. In a virtual machine, page faults of small
// pages can take a third of the time of a proof. This is only a hint: an error has no consequences.
inline void ask_for_large_pages(void* memory, std::size_t size_bytes) {
  constexpr std::size_t kLargeBytes = 4 << 20;  // malloc gives such blocks their own mapping.
  if (size_bytes < kLargeBytes) return;
  const auto begin = reinterpret_cast<std::uintptr_t>(memory);
  const auto page = static_cast<std::uintptr_t>(::sysconf(_SC_PAGESIZE));
  const std::uintptr_t first_page = (begin + page - 1) / page * page;
  ::madvise(reinterpret_cast<void*>(first_page), begin + size_bytes - first_page, MADV_HUGEPAGE);
}

}  // namespace zkp::base
