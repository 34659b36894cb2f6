// Implements Pages on the heap, because WebAssembly has no mmap().
#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <functional>
#include <new>
#include <numeric>
#include <span>
#include <unistd.h>

#include <fmt/format.h>

#include "base/os/pages.h"
#include "base/os/resources.h"
#include "base/secret.h"

namespace zkp::base {
namespace {

constexpr std::size_t kPageBytes = 4096;

// Zeroes pages. It skips those that are zero, because an unwritten page needs no physical memory.
void clear_pages(std::uint8_t* begin, const std::uint8_t* end) {
  for (std::uint8_t* page = begin; page < end; page += kPageBytes) {
    const std::span words(reinterpret_cast<const std::uint64_t*>(page), kPageBytes / 8);
    const bool is_used =
        words[0] != 0 || std::reduce(words.begin(), words.end(), 0ULL, std::bit_or()) != 0;
    if (is_used) wipe(page, kPageBytes);
  }
}

// Returns zeroed pages from the heap, or null if there is not enough memory.
std::uint8_t* allocate_zeros(std::uint64_t size_bytes) {
  if (size_bytes > SIZE_MAX - kPageBytes) return nullptr;
  const std::size_t size = static_cast<std::size_t>(size_bytes + kPageBytes - 1) & -kPageBytes;
  auto* const old_end = static_cast<std::uint8_t*>(::sbrk(0));
  auto* const start = static_cast<std::uint8_t*>(std::aligned_alloc(kPageBytes, size));
  if (start == nullptr) return nullptr;
  // Memory by which the heap has just grown is zero, unless another thread has used it meanwhile.
  const bool is_alone = usable_resources().cores == 1;
  clear_pages(start, is_alone ? std::min(old_end, start + size) : start + size);
  return start;
}

}  // namespace

Result<Pages> Pages::reserve(std::uint64_t size_bytes, std::string_view purpose) {
  std::uint8_t* const start = allocate_zeros(size_bytes);
  if (start == nullptr) {
    return Error{ErrorCode::resource_exhausted, fmt::format("not enough memory for {}", purpose)};
  }
  return Pages(start, static_cast<std::size_t>(size_bytes));
}

Result<Pages> Pages::reserve(const Growth& growth, std::string_view purpose) {
  return reserve(growth.first_bytes, purpose);
}

void Pages::grow(std::uint64_t size_bytes) {
  if (size_bytes <= size_) return;
  auto larger = reserve(std::max(size_bytes, std::uint64_t{size_} * 3 / 2), "");
  if (!larger.ok()) throw std::bad_alloc();
  std::memcpy(larger->start_, start_, size_);
  *this = *std::move(larger);
}

Pages::~Pages() {
  clear_pages(start_, start_ + size_);
  std::free(start_);
}

}  // namespace zkp::base
