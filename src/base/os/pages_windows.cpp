// Implements Pages with VirtualAlloc(). Windows charges all committed pages to the memory of the
// machine, whether they are used or not, so a growing block commits only what it has asked for.
#include <new>

#include <fmt/format.h>

#include "base/os/for_windows.h"
#include "base/os/pages.h"

namespace zkp::base {
namespace {

bool commit_pages(void* start, std::uint64_t size_bytes) {
  return size_bytes == 0 ||
         ::VirtualAlloc(start, size_bytes, MEM_COMMIT, PAGE_READWRITE) != nullptr;
}

}  // namespace

Result<Pages> Pages::reserve(std::uint64_t size_bytes, std::string_view purpose) {
  return reserve(Growth{size_bytes, size_bytes}, purpose);
}

Result<Pages> Pages::reserve(const Growth& growth, std::string_view purpose) {
  void* const start = ::VirtualAlloc(nullptr, growth.max_bytes, MEM_RESERVE, PAGE_READWRITE);
  Pages pages(static_cast<std::uint8_t*>(start), growth.max_bytes);
  if (start != nullptr && commit_pages(start, growth.first_bytes)) return pages;
  return Error{ErrorCode::resource_exhausted, fmt::format("not enough memory for {}", purpose)};
}

void Pages::grow(std::uint64_t size_bytes) {
  ZKP_ASSERT(size_bytes <= size_);
  if (!commit_pages(start_, size_bytes)) throw std::bad_alloc();
}

Pages::~Pages() {
  if (start_ != nullptr) ::VirtualFree(start_, 0, MEM_RELEASE);
}

}  // namespace zkp::base
