#pragma once

#include <cstdint>
#include <span>

#include "prover/engine/curve.h"
#include "prover/job.h"

namespace zkp::bindings {

// The costly steps of a Groth16 proof, for other provers, which keep their keys in their own
// memory. Numbers are bytes at any address, in the layout that "arithmetic" in zkp.h describes.
//
// The functions run on the threads of the calling oneTBB arena, and write their result only if they
// succeed. They fail with invalid_argument or cancelled. An Arithmetic has no state, and is
// thread-safe.
class Arithmetic {
 public:
  enum class Group : std::uint8_t { g1, g2 };
  // The forms of a quotient: that of zkp_quotient(), and that of zkp_quotient_on_coset().
  enum class Basis : std::uint8_t { powers, odd_coset };
  static constexpr std::size_t kScalarBytes = 32;
  static constexpr std::size_t kMaxLogSize = 28;  // This limits both MSMs and domains.

  struct Terms {
    base::ByteView points, scalars;
    std::size_t stride = 0;  // The points begin this many bytes apart.
  };
  // Two polynomials, as their values at the first powers of `root`. Their other values are 0.
  struct Factors {
    base::ByteView a, b, root;
  };

  virtual ~Arithmetic() = default;

  [[nodiscard]] virtual const prover::engine::Curve& curve() const = 0;
  [[nodiscard]] virtual std::size_t point_bytes(Group group) const = 0;

  // Computes the sum of scalars[i] * points[i].
  // REQUIRES: there is one point for each scalar, and `sum` has the size of a point.
  virtual base::Status msm(Group group, const Terms& terms, const prover::Job& job,
                           std::span<std::uint8_t> sum) const = 0;

  // Computes the n scalars that stand for the quotient of a * b by X^n - 1.
  // REQUIRES: n is a power of two up to 2^kMaxLogSize, `coefficients` has the size of n scalars,
  // and a and b have the same number of values, at most n.
  virtual base::Status quotient(const Factors& factors, Basis basis, const prover::Job& job,
                                std::span<std::uint8_t> coefficients) const = 0;
};

}  // namespace zkp::bindings
