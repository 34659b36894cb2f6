#pragma once

#include <algorithm>
#include <functional>

namespace zkp::base {

// Sorts like std::ranges::sort(), more slowly but in a tenth of the code. It suits the parts of the
// prover that browsers download, and in which sorting takes little time.
template <class Range, class Compare = std::ranges::less, class Projection = std::identity>
void heap_sort(Range& range, Compare compare = {}, Projection projection = {}) {
  std::ranges::make_heap(range, compare, projection);
  std::ranges::sort_heap(range, compare, projection);
}

}  // namespace zkp::base
