#include "base/os/pages.h"

#include <fmt/format.h>
#include <sys/mman.h>

namespace zkp::base {

Result<Pages> Pages::reserve(std::size_t size_bytes, std::string_view purpose) {
  void* const start = ::mmap(nullptr, size_bytes, PROT_READ | PROT_WRITE,
                             MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (start == MAP_FAILED) {
    return Error{ErrorCode::resource_exhausted, fmt::format("not enough memory for {}", purpose)};
  }
  ::madvise(start, size_bytes, MADV_HUGEPAGE);  // fewer page faults, if the system has such pages
  return Pages(static_cast<std::uint8_t*>(start), size_bytes);
}

Pages::~Pages() {
  if (start_ != nullptr) ::munmap(start_, size_);
}

}  // namespace zkp::base
