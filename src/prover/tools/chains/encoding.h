#pragma once

#include <cstddef>

namespace zkp::prover::tools::chains {

// docs/guides/verifiers.md#other-chains describes the bytes of each encoding.
struct Encoding {
  bool is_compressed = false;
  bool is_little_endian = false;
  bool has_little_endian_signals = false;
  bool negates_a = false;
  bool flags_infinity = true;  // Otherwise the point at infinity is all zeros.
  // A coordinate of G2 is usually one long number, whose more significant part is the imaginary one.
  bool has_real_part_first = false;
  std::size_t count_bytes = 0;  // The size of the count that precedes the list IC, if there is one.
  bool counts_signals = false;  // Such a count also precedes the signals.
  bool has_little_endian_counts = false;  // Otherwise counts have the byte order of the signals.
};

}  // namespace zkp::prover::tools::chains
