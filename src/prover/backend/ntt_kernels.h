#pragma once

#include <cstddef>
#include <cstdint>

// The steps of a number-theoretic transform (NTT) over Fr, on eight columns or eight rows at once.
// This header defines no inline functions: see field_kernels.h.
namespace zkp::prover::backend {

inline constexpr std::size_t kNttLanes = 8;

// An element of Fr in memory: Montgomery form, as in field.h.
struct ElementWords {
  std::uint64_t word[4];
};

// One factor f for all lanes: multiple[i] = f * 2^(52 (i + 1)) mod r, in limbs of 52 bits.
struct Twiddle {
  std::uint64_t multiple[5][5];
};

// A factor f < r for each lane, and floor(f * 2^260 / r) (Shoup's method).
struct alignas(64) LaneTwiddle {
  std::uint64_t number[5][kNttLanes];
  std::uint64_t quotient[5][kNttLanes];
};

// An NTT of n = rows * columns values, which are a matrix in row-major order. The NTTs of all
// columns come first, then a multiplication by twiddle factors, then the NTTs of all rows (Bailey
// 1990, without his transpositions).
// All sizes are powers of two. w_k is the root of unity of order k, s the one of order 2 n, and
// rev(i) is i with its bits reversed.
struct NttPlan {
  std::size_t rows, columns;  // 8 to 2^14 each
  std::size_t coarse, fine;   // columns = coarse * fine
  const Twiddle* dif;         // dif[i] = w_columns^rev(i) for i < columns / 2
  const Twiddle* dit;         // dit[k + i] = w_(2k)^-i for i < k, for every k < columns
  const Twiddle* coset;       // coset[i] = s^(-rows * rev(i)) for i < columns
  const Twiddle* degree;      // degree[i] = -rows * rev(i) for i < columns
  // For each block of eight rows, one row to a lane, with k = rev(row):
  //   w_n^(k * fine * i)        for i < coarse
  //   w_n^(k * i)               for i < fine
  //   1, but -1 for row 0
  //   w_n^(-k * i) * -s^-k / n  for i < fine
  //   w_n^(-k * fine * i)       for i < coarse
  //   n - k
  //   n - k, but 0 for row 0
  //   w_n^(-k * i) / n          for i < fine
  const LaneTwiddle* rows_of_eight;

  [[nodiscard]] std::size_t twiddles_per_block() const { return 2 * coarse + 3 * fine + 3; }
};

// Each step works on eight columns from `column` on, or eight rows from `row` on. `scratch` has
// scratch_bytes() for the length of a column or row, and is aligned to 64 bytes. Values are below r
// before the first step and after the last one, and below 2 r in between.
struct NttKernel {
  // out[i] from elements[i], for i < 8 * blocks.
  void (*make_twiddles)(const ElementWords* elements, std::size_t blocks, Twiddle* out);
  // out[i] from elements[8 i] to elements[8 i + 7], for i < blocks.
  void (*make_lane_twiddles)(const ElementWords* elements, std::size_t blocks, LaneTwiddle* out);
  std::size_t (*scratch_bytes)(std::size_t length);
  // Columns: decimation in frequency, from natural to bit-reversed order; and the inverse,
  // decimation in time.
  void (*dif_columns)(const NttPlan& plan, ElementWords* values, std::size_t column, void* scratch);
  void (*dit_columns)(const NttPlan& plan, ElementWords* values, std::size_t column, void* scratch);
  // Rows, after dif_columns(). dif_rows() finishes the NTT. coset_rows() also multiplies by powers
  // of 1 / s and transforms back, as far as dit_columns() needs it for the values on the coset.
  // derivative_rows() does so with the degree of each coefficient as its factor.
  void (*dif_rows)(const NttPlan& plan, ElementWords* values, std::size_t row, void* scratch);
  void (*coset_rows)(const NttPlan& plan, ElementWords* values, std::size_t row, void* scratch);
  void (*derivative_rows)(const NttPlan& plan, ElementWords* values, std::size_t row,
                          void* scratch);
  // out[i] = a[i] * b[i] - c[i] in standard form, not Montgomery form. REQUIRES: count is a
  // multiple of 8.
  void (*multiply_subtract)(const ElementWords* a, const ElementWords* b, const ElementWords* c,
                            std::size_t count, ElementWords* out);
};

extern const NttKernel kAvx2FmaNtt, kAvx512IfmaNtt, kRelaxedNtt;

}  // namespace zkp::prover::backend
