#pragma once

#include <memory>
#include <span>
#include <stop_token>
#include <vector>

#include "base/result.h"
#include "prover/backend/tables.h"

namespace zkp::prover::poly {

using field::Fr;

// An evaluation domain: the powers of w, a root of unity of order 2^log_size in Fr. It has the
// number-theoretic transforms (NTT) of this size and their twiddle factors. Immutable, for any
// number of threads.
// w is a power of the curve's FrParams::kGenerator, as in snarkjs.
class Domain {
 public:
  static constexpr std::size_t kMaxLog = this_curve::FrParams::kTwoAdicity;

  // REQUIRES: log_size <= kMaxLog. Takes the memory of about 2^log_size field elements, and with
  // vectors less than half of that from 2^19 on.
  Domain(std::size_t log_size, const backend::Kernels& kernels);
  ~Domain();
  Domain(Domain&&) noexcept;

  [[nodiscard]] std::size_t size() const;
  [[nodiscard]] const Fr& root() const;  // w

  // forward() replaces the coefficients of a polynomial by its values at w^i, and inverse() the
  // values by the coefficients. Natural order.
  // Both run on the threads of the calling tbb arena. Error: `cancelled` soon after a stop request;
  // the values are then undefined.
  base::Status forward(std::span<Fr> values, std::stop_token stop = {}) const;
  base::Status inverse(std::span<Fr> values, std::stop_token stop = {}) const;

  // Replaces a polynomial's values at w^i by its values at s * w^i, where s^2 = w. On this coset
  // Groth16 divides by the vanishing polynomial.
  // Threads and errors as above. REQUIRES: log_size < kMaxLog.
  base::Status to_odd_coset(std::span<Fr> values, std::stop_token stop = {}) const;

  // Replaces the values of a polynomial p at w^i by those of X p'(X). Threads and errors as above.
  base::Status to_derivative(std::span<Fr> values, std::stop_token stop = {}) const;

  // out[i] = a[i] * b[i] - c[i], in standard form. Overwrites `a`. Runs on the calling thread.
  // REQUIRES: all spans have the same length, which is size() or a multiple of 8.
  void multiply_subtract(std::span<Fr> a, std::span<const Fr> b, std::span<const Fr> c,
                         std::span<field::Uint256> out) const;

  // The values L_i(tau) of the domain's Lagrange polynomials.
  [[nodiscard]] std::vector<Fr> lagrange_at(const Fr& tau) const;

 private:
  struct Tables;
  std::unique_ptr<const Tables> tables_;
};

}  // namespace zkp::prover::poly
