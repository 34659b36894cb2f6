#pragma once

#include "base/bytes.h"
#include "base/result.h"
#include "prover/circuit/constraint_system.h"

namespace zkp::prover::formats {

struct FirstValues {
  circuit::Witness values;
  std::uint64_t value_count = 0;  // of the whole file
};

// The first `count` values of a .wtns file, or all if it has fewer. If read_wtns() accepts the whole
// file, it returns the same ones. invalid_argument if it would not, as far as `beginning` shows, or if
// these values or the header are not in it.
// REQUIRES: beginning.size() <= file_bytes.
base::Result<FirstValues> read_first_values(base::ByteView beginning, std::uint64_t file_bytes,
                                            std::size_t count);

}  // namespace zkp::prover::formats
