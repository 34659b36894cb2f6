#pragma once

#include <algorithm>
#include <cstring>
#include <functional>
#include <span>
#include <vector>

#include "base/secret.h"
#include "prover/field/field.h"

// The scalars of an MSM, as signed digits in windows.
namespace zkp::prover::curve {

// A point and its sign: the index of the point in bits 0 to 30, and kNegative if the point is
// subtracted.
using Entry = std::uint32_t;
inline constexpr Entry kNegative = 0x8000'0000;

// Window i has the digits of weight 2^(i * bits), which are between -2^(bits-1) and 2^(bits-1).
struct Windows {
  std::size_t bits = 0, count = 0;
  field::Uint256 offset{};  // 2^(bits-1) in every window but the last
  [[nodiscard]] std::size_t buckets() const { return std::size_t{1} << (bits - 1); }
};

// The fewest windows of this width for integers less than 2^scalar_bits.
Windows windows_of(std::size_t bits, std::size_t scalar_bits);

// magnitude + windows.offset, from which digit_of() reads signed digits without a carry between
// windows.
// REQUIRES: magnitude < 2^(bits * count - 1).
field::Uint256 recode(const field::Uint256& magnitude, const Windows& windows);

// The signed digit of one window. `recoded` is a result of recode().
inline std::int32_t digit_of(const field::Uint256& recoded, const Windows& windows,
                             std::size_t window) {
  const std::size_t position = window * windows.bits;
  const std::size_t byte = std::min(position / 8, sizeof recoded - sizeof(std::uint64_t));
  std::uint64_t value;
  std::memcpy(&value, reinterpret_cast<const char*>(recoded.data()) + byte, sizeof value);
  value >>= position - 8 * byte;
  const auto digit =
      static_cast<std::int32_t>(value & ((std::uint64_t{2} << (windows.bits - 1)) - 1));
  return window + 1 == windows.count ? digit : digit - (std::int32_t{1} << (windows.bits - 1));
}

// A scalar as an integer between -(r - 1) / 2 and (r - 1) / 2, so that r - 1 becomes -1. `bits` is
// the length of the magnitude.
// REQUIRES: scalar < r.
struct SignedScalar {
  field::Uint256 magnitude;
  std::size_t bits;
  bool negative;
};
SignedScalar signed_of(const field::Uint256& scalar);

// The additions to buckets, sorted by bucket, with buffers that are reused. The bucket for the digit
// b >= 1 in window i of the part has the number n = i * buckets() + b - 1, and the entries from
// start()[n] to start()[n + 1] - 1.
struct SortedEntries {
  base::SecretVector<Entry> entries;
  base::SecretVector<std::uint32_t> starts;
  std::size_t bucket_count = 0;
  [[nodiscard]] std::span<const std::uint32_t> start() const {
    return starts.reveal().first(bucket_count + 1);
  }
};

inline constexpr std::size_t kMaxWindowBits = 20;
// The length of the largest magnitude that signed_of() returns.
inline constexpr std::size_t kMaxScalarBits = field::Fr::kBits - 1;

// The predicted cost of an MSM, from which the window width is chosen.
struct MsmCost {
  double additions = 0;  // of points to buckets, and of buckets
  double total = 0;      // the whole time, in additions
};

// Sorts the digits of the scalars, in chunks. Its memory is wiped when it is freed, because the scalars
// may be a witness.
class MsmScalars {
 public:
  // Leaves out the scalars that are 0 and those with skip(i), which any thread may call. window_bits
  // is between 2 and kMaxWindowBits, or 0 for the cheapest width. REQUIRES: `scalars` outlives this
  // object.
  MsmScalars(std::span<const field::Uint256> scalars, const std::function<bool(std::size_t)>& skip,
             std::size_t window_bits = 0);

  // The cheapest windows for this many scalars of kMaxScalarBits.
  static Windows windows_for(std::size_t count);
  static MsmCost cost_for(std::size_t count);

  [[nodiscard]] const Windows& windows() const { return windows_; }
  [[nodiscard]] MsmCost cost() const { return cost_; }
  // The scalars that are not left out, and their signs. Those that are 1 or -1 come last.
  [[nodiscard]] std::span<const Entry> terms() const { return terms_.reveal(); }
  // The number of terms other than 1 and -1.
  [[nodiscard]] std::size_t long_term_count() const { return long_count_; }
  // The sum of their lengths.
  [[nodiscard]] std::size_t total_bits() const { return total_bits_; }

  // Calculates the digits of the terms from first_term on. REQUIRES: first_term + count <= terms().size().
  void begin_chunk(std::size_t first_term, std::size_t count);
  // Sorts the terms of the chunk by their digits in some windows. The entries have the indices of
  // the terms within the chunk, and the signs of the digits without those of the terms. Any thread.
  void sort(std::size_t first_window, std::size_t window_count, SortedEntries& sorted) const;

 private:
  void choose_windows(std::size_t window_bits);

  std::span<const field::Uint256> scalars_;
  base::SecretVector<Entry> terms_;
  std::size_t long_count_ = 0, unit_count_ = 0;  // unit: 1 or -1
  std::size_t chunk_long_count_ = 0, chunk_unit_count_ = 0;
  base::SecretVector<std::int32_t> digits_;  // of the long terms of the chunk, window by window
  std::size_t max_bits_ = 1, total_bits_ = 0;
  Windows windows_;
  MsmCost cost_;
};

}  // namespace zkp::prover::curve
