#pragma once

#include <vector>

#include "base/os/large_pages.h"

namespace zkp::base {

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
