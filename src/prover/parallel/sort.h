#pragma once

#include <vector>

#include <tbb/parallel_sort.h>

namespace zkp::prover::parallel {

// std::sort on the threads of the calling tbb arena.
template <class T, class Less>
void sort(std::vector<T>& values, const Less& less) {
  tbb::parallel_sort(values, less);
}

}  // namespace zkp::prover::parallel
