#pragma once

#include <cstddef>
#include <vector>

// Hints about memory, which only Linux takes. An error has no consequences.
namespace zkp::base {

// A block of this size surely contains a whole large page.
inline constexpr std::size_t kLargeBlockBytes = 4 << 20;

// Asks the system for large pages if the block is large. In a virtual machine, page faults of small
// pages can take a third of the time of a proof.
void ask_for_large_pages(void* memory, std::size_t size_bytes);

// Asks the system for all pages of a block at once, which takes half the time of a page fault for
// each. It is meant for a new block that is about to be written.
void ask_for_pages_now(void* memory, std::size_t size_bytes);

// Returns a vector of `size` values T(), in large pages if possible.
template <class T>
std::vector<T> large_vector(std::size_t size) {
  std::vector<T> values;
  values.reserve(size);
  ask_for_large_pages(values.data(), size * sizeof(T));
  ask_for_pages_now(values.data(), size * sizeof(T));
  values.resize(size);
  return values;
}

}  // namespace zkp::base
