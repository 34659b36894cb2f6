#pragma once

#include <functional>
#include <memory>
#include <span>
#include <variant>

#include "prover/math/msm/table_msm.h"

// The interface through which every prover gets its multi-scalar multiplications (MSMs), which take
// most of the time of a proof. ThreadMsmRunner computes them on the threads of this process, and
// MsmDispatcher sends them to web workers.
namespace zkp::prover::math::inline ZKP_CURVE {

// A request to compute sum += scalars[0] * points[0] + scalars[1] * points[1] + ...
template <class Params>
struct Msm {
  using Points = base::UnalignedSpan<AffinePoint<Params>>;

  JacobianPoint<Params>& sum;
  std::variant<Points, PointTable<Params>> points;
  // The scalars are in standard form and less than r. There is one for each point or column.
  std::span<const Uint256> scalars;
  // Receives the fraction of the work that was just finished. The fractions add up to 1.
  std::function<void(double fraction)> on_progress;
  // If the scalars were made only for this MSM, this owns them until it is done.
  std::shared_ptr<const void> scalars_owner = {};
  // The columns or points that the scalars multiply, in ascending order. They stay valid as long as
  // the scalars. Without a table, an empty list stands for all points.
  std::span<const std::uint32_t> columns = {};
  // Says that most proofs use few of the table's columns.
  bool is_rarely_used = false;
};

// A runner may finish an MSM after add() has returned, because a web worker cannot block while it
// waits for another one. A prover therefore works in steps (see systems/stepwise.h), and reads the
// sums of one step only in the next. A runner serves one proof at a time.
class MsmRunner {
 public:
  using Part = std::function<base::Status()>;

  virtual ~MsmRunner() = default;

  // Computes the MSM, now or before the next step. The only error is `cancelled`.
  // REQUIRES: the sum, the points and the scalars stay valid until then.
  virtual base::Status add(const Msm<G1Params>& msm) = 0;
  virtual base::Status add(const Msm<G2Params>& msm) = 0;

  // Calls functions that add MSMs, and returns the first error. If `may_overlap` is set, they may
  // run concurrently, which needs more memory. The function that takes longest should be the last.
  // REQUIRES: no two functions add to the same sum.
  virtual base::Status run_parts(std::span<const Part> parts, bool may_overlap) = 0;

  // Lets the MSMs that were added so far begin, since the caller has other long work to do first.
  virtual void start_early() {}
  // Does the same for a caller that will add no more MSMs in this step.
  virtual void start() {}
  // Names the owner of the precomputed PointTables in the next MSMs. As long as that owner lives,
  // the runner may keep copies of its tables from one proof to the next.
  virtual void use_tables_of(const std::shared_ptr<const void>& /*owner*/) {}
};

}  // namespace zkp::prover::math::inline ZKP_CURVE
