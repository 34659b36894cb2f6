#pragma once

#include <cstdint>
#include <type_traits>
#include <variant>
#include <vector>

#include "base/result.h"
#include "base/secret.h"
#include "prover/math/kernels/kernels.h"
#include "prover/math/points/point.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// The request that an MsmDispatcher sends to an MsmExecutor: a header, the points, and a scalar for
// each term. The answer is one Jacobian point. Both ends run the same program, so all values have
// the layout that they have in memory.

enum class Group : std::uint32_t { g1, g2 };
template <class Params>
inline constexpr Group kGroup = std::is_same_v<Params, G1Params> ? Group::g1 : Group::g2;

struct RequestHeader {
  Group group;
  std::uint32_t term_count;
  // If row_bits is 0, there is one point for each term. Otherwise the points are a table (see
  // msm/table_msm.h), which the executor keeps in `slot`, so that later requests can leave it
  // out, and the column of each term follows. A request with a table drops the tables in this slot
  // and in all later ones.
  std::uint32_t row_bits, slot;
};

// The other end of an MsmDispatcher: computes the slices of MSMs that one dispatcher sends.
class MsmExecutor {
 public:
  // REQUIRES: `kernels` outlives the executor.
  explicit MsmExecutor(const Kernels& kernels) : kernels_(kernels) {}

  // Requests and answers are as secret as the witness. Returns `internal` if the request is
  // malformed, or refers to a table that has not arrived.
  base::Result<base::SecretBytes> answer(base::ByteView request);

 private:
  template <class Params>
  base::Result<JacobianPoint<Params>> sum_of(base::ByteView request);

  const Kernels& kernels_;
  std::vector<std::variant<std::vector<G1Affine>, std::vector<G2Affine>>> tables_;
};

}  // namespace zkp::prover::math::inline ZKP_CURVE
