#pragma once

#include <cstring>

#include "base/os/system_random.h"
#include "base/os/test_append.h"
#include "prover/circom/formats/test_files.h"
#include "prover/job.h"
#include "prover/math/kernels/kernels.h"

// Support for tests: the ceremony files of test/data, and functions that damage them.
namespace zkp::prover::tools::trusted_setup {

using base::append_to;
using base::Bytes;
using circom::test_file;

template <class Point>
void put(Bytes& file, std::size_t at, const Point& point) {
  std::memcpy(&file[at], &point, sizeof(point));
}
template <class Point>
Point get(const Bytes& file, std::size_t at) {
  Point point;
  std::memcpy(&point, &file[at], sizeof(point));
  return point;
}

inline Job test_options() {
  static base::SystemRandom random;
  return {.kernels = math::portable_kernels(), .random = random};
}

}  // namespace zkp::prover::tools::trusted_setup
