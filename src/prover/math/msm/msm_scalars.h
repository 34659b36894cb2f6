#pragma once

#include <algorithm>
#include <cstring>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "base/secret.h"
#include "prover/math/msm/eisenstein_digits.h"

// This header splits the scalars of an MSM into windows of digits, and sorts the digits.
namespace zkp::prover::math::inline ZKP_CURVE {

// An entry has the index of a point in bits 0 to 30, plus kNegative if the point is subtracted.
using Entry = std::uint32_t;
inline constexpr Entry kNegative = 0x8000'0000;

// A split of scalars into `count` windows of `bits` bits. Window i has the digit of weight
// 2^(i * bits), which is between -2^(bits-1) and 2^(bits-1).
struct Windows {
  std::size_t bits = 0, count = 0;
  Uint256 offset{};  // The offset has the digit 2^(bits-1) in every window but the last.
  [[nodiscard]] std::size_t buckets() const { return std::size_t{1} << (bits - 1); }
};

// Returns the fewest windows of this width that cover integers less than 2^scalar_bits.
Windows windows_of(std::size_t bits, std::size_t scalar_bits);

// Returns magnitude + windows.offset, from which digit_of() can read signed digits without carries
// between windows. REQUIRES: magnitude < 2^(bits * count - 1).
Uint256 recode(const Uint256& magnitude, const Windows& windows);

// Returns the signed digit in one window of a result of recode().
inline std::int32_t digit_of(const Uint256& recoded, const Windows& windows, std::size_t window) {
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
// the bit length of the magnitude. signed_of() requires a scalar less than r.
struct SignedScalar {
  Uint256 magnitude;
  std::size_t bits;
  bool negative;
};
SignedScalar signed_of(const Uint256& scalar);

// The points to add, sorted by bucket, in reusable buffers. The buckets of the sorted windows are
// numbered in turn. The entries of bucket n have the indices start()[n] through start()[n + 1] - 1.
struct SortedEntries {
  base::SecretVector<Entry> entries;
  base::SecretVector<std::uint32_t> starts;
  std::size_t bucket_count = 0;
  [[nodiscard]] std::span<const std::uint32_t> start() const {
    return starts.reveal().first(bucket_count + 1);
  }
  // Makes room for this many entries and buckets, and discards the contents.
  void reset(std::size_t entry_count, std::size_t new_bucket_count);
};

inline constexpr std::size_t kMaxWindowBits = 20;
// The length of the largest magnitude that signed_of() returns.
inline constexpr std::size_t kMaxScalarBits = Fr::kBits - 1;

// The predicted cost of an MSM, from which the window width is chosen.
struct MsmCost {
  double additions = 0;  // The additions that fill the buckets and that sum them.
  double total = 0;      // The total time, in units of one point addition.
};

// Chooses the digits of an MSM. If the first two numbers are 0, the cost model does.
struct DigitChoice {
  std::size_t window_bits = 0;         // Signed digits of this width, from 2 to kMaxWindowBits.
  std::size_t eisenstein_windows = 0;  // See EisensteinDigits.
  // The cost model chooses Eisenstein digits only for at most this many long terms.
  std::size_t max_eisenstein_terms = 0;
};

// Sorts the digits of the scalars, one chunk at a time. Its memory is wiped when it is freed,
// because the scalars may be a witness.
class MsmScalars {
 public:
  // Omits the scalars that are 0 or for which skip(i) is true. `skip` must be thread-safe.
  // REQUIRES: `scalars` outlives this object.
  MsmScalars(std::span<const Uint256> scalars, const std::function<bool(std::size_t)>& skip,
             const DigitChoice& choice = {});

  // These return the cost and the windows of signed digits for this many scalars of kMaxScalarBits bits.
  static MsmCost cost_for(std::size_t count);
  static Windows windows_for(std::size_t count);

  // The digits are Eisenstein integers unless this is null. Otherwise they are those of windows().
  [[nodiscard]] const EisensteinDigits* eisenstein() const {
    return eisenstein_ ? &*eisenstein_ : nullptr;
  }
  [[nodiscard]] const Windows& windows() const { return windows_; }
  [[nodiscard]] std::size_t window_count() const { return first_bucket_.size() - 1; }
  // Returns the number of buckets in the windows before this one.
  [[nodiscard]] std::size_t first_bucket(std::size_t window) const { return first_bucket_[window]; }
  // With Eisenstein digits, the point of a long term is stored three times: times 1, w and w^2.
  [[nodiscard]] std::size_t copies() const { return eisenstein_ ? 3 : 1; }
  [[nodiscard]] MsmCost cost() const { return cost_; }
  // Returns the terms: the index and sign of each scalar that is not omitted. 1 and -1 come last.
  [[nodiscard]] std::span<const Entry> terms() const { return terms_.reveal(); }
  // Returns the number of long terms, which are the terms other than 1 and -1.
  [[nodiscard]] std::size_t long_term_count() const { return long_count_; }
  // Returns the sum of the bit lengths of the long terms' magnitudes.
  [[nodiscard]] std::size_t total_bits() const { return total_bits_; }

  // Computes the digits of the next chunk of terms. REQUIRES: first_term + count <= terms().size().
  void begin_chunk(std::size_t first_term, std::size_t count);
  // Sorts the terms of the chunk by their digits in the given windows. Each entry has the index of
  // a copy within the chunk, and the sign of the digit but not of the term. This is thread-safe.
  void sort(std::size_t first_window, std::size_t window_count, SortedEntries& sorted) const;

 private:
  void choose_windows(const DigitChoice& choice, std::size_t total_half_bits);

  std::span<const Uint256> scalars_;
  base::SecretVector<Entry> terms_;
  std::size_t long_count_ = 0, unit_count_ = 0;  // A unit is a term that is 1 or -1.
  std::size_t chunk_long_count_ = 0, chunk_unit_count_ = 0;
  base::SecretVector<std::int32_t> digits_;  // The digits of the chunk's long terms, by window.
  std::size_t max_bits_ = 1, total_bits_ = 0;
  Windows windows_;
  std::optional<EisensteinDigits> eisenstein_;
  std::vector<std::size_t> first_bucket_;
  MsmCost cost_;
};

}  // namespace zkp::prover::math::inline ZKP_CURVE
