#pragma once

#include <memory>
#include <span>
#include <stop_token>

#include "prover/backend/tables.h"

namespace zkp::prover::poly {

using field::Fr;

// A number-theoretic transform (NTT) of 2^log_size values, with its twiddle factors. For any number
// of threads.
// Runs on the threads of the calling tbb arena. After a stop request it returns soon, and the
// values are undefined.
class Ntt {
 public:
  virtual ~Ntt() = default;

  // The forward NTT by decimation in frequency: input in natural order, output in bit-reversed
  // order.
  virtual void dif(std::span<Fr> values, const std::stop_token& stop) const = 0;
  // As Domain::to_odd_coset. REQUIRES: log_size < Domain::kMaxLog.
  virtual void to_odd_coset(std::span<Fr> values, const std::stop_token& stop) const = 0;
  // As Domain::to_derivative.
  virtual void to_derivative(std::span<Fr> values, const std::stop_token& stop) const = 0;
  // As Domain::multiply_subtract.
  virtual void multiply_subtract(std::span<Fr> a, std::span<const Fr> b, std::span<const Fr> c,
                                 std::span<field::Uint256> out) const = 0;
};

// The fastest implementation of this backend for this size.
std::unique_ptr<const Ntt> make_ntt(std::size_t log_size, const backend::Kernels& kernels);

// An implementation that needs only tables_of(kernels).fr.
std::unique_ptr<const Ntt> make_butterfly_ntt(std::size_t log_size,
                                              const backend::Kernels& kernels);

// An implementation with tables_of(kernels).ntt, on a matrix with 2^row_log rows. For tests: the largest
// intermediate values occur in long rows and columns. REQUIRES: at least 8 rows and 8 columns.
std::unique_ptr<const Ntt> make_lane_ntt(std::size_t log_size, std::size_t row_log,
                                         const backend::Kernels& kernels);

}  // namespace zkp::prover::poly
