#pragma once

#include <algorithm>
#include <vector>

#if !defined(ZKP_THREAD_POOL)
#include <tbb/parallel_sort.h>
#endif

namespace zkp::prover::parallel {

// Sorts like std::sort, on the threads of the calling oneTBB arena.
template <class T, class Less>
void sort(std::vector<T>& values, const Less& less) {
#if defined(ZKP_THREAD_POOL)
  std::sort(values.begin(), values.end(), less);
#else
  tbb::parallel_sort(values, less);
#endif
}

}  // namespace zkp::prover::parallel
