#include "prover/math/msm/runners/thread_runner.h"

#include <mutex>

namespace zkp::prover::math::inline ZKP_CURVE {

template <class Params>
base::Status ThreadMsmRunner::compute(const Msm<Params>& msm) {
  double remaining = 1;
  const auto report = [&](std::size_t point_count) {
    const double fraction = double(point_count) / double(msm.scalars.size());
    remaining -= fraction;
    msm.on_progress(fraction);
  };
  const MsmOptions options{
      .stop = stop_.get_token(), .buffers = &buffers_, .progress = report, .indices = msm.columns};
  const auto* const table = std::get_if<PointTable<Params>>(&msm.points);
  ZKP_TRY(const auto result,
          table != nullptr ? table_msm(*table, msm.columns, msm.scalars, kernels_, options)
                           : math::msm(std::get<0>(msm.points), msm.scalars, kernels_, options));
  msm.sum = msm.sum + result;
  msm.on_progress(remaining);
  return {};
}

base::Status ThreadMsmRunner::add(const Msm<G1Params>& msm) { return compute(msm); }
base::Status ThreadMsmRunner::add(const Msm<G2Params>& msm) { return compute(msm); }

base::Status ThreadMsmRunner::run_parts(std::span<const Part> parts, bool may_overlap) {
  const auto run = [&](std::size_t i) { return parts[parts.size() - 1 - i](); };
  if (!may_overlap) {
    for (std::size_t i = 0; i < parts.size(); ++i) ZKP_CHECK(run(i));
    return {};
  }
  std::mutex mutex;
  base::Status first_error;
  parallel::start_in_order(parts.size(), [&](std::size_t i) {
    // A thread that waits within one part must not start another. This bounds the memory.
    parallel::isolate([&] {
      base::Status status = run(i);
      if (status.ok()) return;
      const std::scoped_lock lock(mutex);
      if (first_error.ok()) first_error = std::move(status);
      stop_.request_stop();
    });
  });
  return first_error;
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
