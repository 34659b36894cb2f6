#include "base/os/pages.h"

#include <fmt/format.h>
#include <sys/mman.h>

#include "base/assert.h"
#include "base/os/large_pages.h"
#include "base/os/mapping_end.h"

namespace zkp::base {

Result<Pages> Pages::reserve(std::uint64_t size_bytes, std::string_view purpose) {
  void* const start = ::mmap(nullptr, size_bytes, PROT_READ | PROT_WRITE,
                             MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (start == MAP_FAILED) {
    return Error{ErrorCode::resource_exhausted, fmt::format("not enough memory for {}", purpose)};
  }
  ask_for_large_pages(start, size_bytes);
  guard_mapping_end(static_cast<std::uint8_t*>(start), size_bytes);
  return Pages(static_cast<std::uint8_t*>(start), size_bytes);
}

Result<Pages> Pages::reserve(const Growth& growth, std::string_view purpose) {
  return reserve(growth.max_bytes, purpose);
}

// NOLINTNEXTLINE(readability-make-member-function-const): see pages_wasm.cpp
void Pages::grow(std::uint64_t size_bytes) { ZKP_ASSERT(size_bytes <= size_); }

Pages::~Pages() {
  if (start_ == nullptr) return;
  unguard_mapping_end(start_, size_);
  ::munmap(start_, size_);
}

}  // namespace zkp::base
