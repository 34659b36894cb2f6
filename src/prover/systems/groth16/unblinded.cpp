#include "prover/systems/groth16/unblinded.h"

#include <cmath>
#include <mutex>

#include "prover/curve/msm_buffers.h"
#include "prover/job/progress_meter.h"
#include "prover/parallel/loops.h"
#include "prover/systems/groth16/prepared_values.h"
#include "prover/systems/groth16/quotient.h"
#include "prover/systems/groth16/stopwatch.h"

namespace zkp::prover::groth16 {
namespace {

using base::Secret;
using curve::G1;
using curve::G2;
using field::Uint256;

// Computes the parts of one proof. The first error stops the others.
class Parts {
 public:
  Parts(const ProvingKeyView& key, const circuit::Witness& values, Values kind,
        const ProveOptions& options, ProveTimings& timings)
      : key_(key),
        prepared_(options.prepared != nullptr ? *options.prepared : nothing_prepared_),
        values_(values),
        kind_(kind),
        kernels_(options.kernels),
        buffers_(options.kernels),
        timings_(timings),
        forward_stop_(options.stop, [this] { stop_.request_stop(); }),
        meter_(options.progress, work_of_proof(key)) {}

  base::Result<Secret<Unblinded>> run() {
    Secret<Unblinded> proof;
    auto& [a, b, c] = proof.reveal_mutable();
    const auto run_a = [&] {
      return of_wires(key_.a, prepared_.a, a, {"MSM of A", work_of_wires(), timings_.msm_a});
    };
    const auto run_b = [&] {
      return of_wires(key_.b2, prepared_.b, b,
                      {"MSM of B2", work_of_wires() * kG2Work, timings_.msm_b2});
    };
    const auto run_c = [&] { return of_c(c); };
    if (parts_overlap(key_.domain_size(), parallel::thread_count())) {
      parallel::invoke([&] { part(run_c); }, [&] { part(run_b); }, [&] { part(run_a); });
    } else {
      ZKP_CHECK(run_c());
      ZKP_CHECK(run_b());
      ZKP_CHECK(run_a());
    }
    if (error_) return *std::move(error_);
    a = a + key_.verifying.alpha1;
    b = b + key_.verifying.beta2;
    return proof;
  }

 private:
  // How an MSM is reported.
  struct Phase {
    const char* name;
    double work;
    double& seconds;
  };
  [[nodiscard]] double work_of_wires() const { return key_.wire_count; }
  [[nodiscard]] double work_of_rows() const { return static_cast<double>(key_.domain_size()); }

  // Isolated: a thread that waits in one part does not start another one. This limits the memory,
  // and the timings stay separate.
  template <class Work>
  void part(const Work& work) {
    parallel::isolate([&] {
      base::Status status = work();
      if (status.ok()) return;
      const std::scoped_lock lock(error_mutex_);
      if (!error_) error_ = std::move(status).error();
      stop_.request_stop();
    });
  }

  // `sum` gets the options for its MSMs of `count` points together.
  template <class Point, class Sum>
  base::Status report(const Phase& phase, std::size_t count, Point& out, const Sum& sum) {
    const Stopwatch stopwatch(phase.seconds);
    double left = phase.work;
    const auto add_progress = [&](std::size_t points) {
      const double work = std::floor(phase.work * double(points) / double(count));
      meter_.add(work, phase.name);
      left -= work;
    };
    ZKP_TRY(out, sum({.stop = stop_.get_token(), .buffers = &buffers_, .progress = add_progress}));
    meter_.add(left, phase.name);
    return {};
  }

  template <class Params>
  base::Status of_key(base::UnalignedSpan<curve::AffinePoint<Params>> points,
                      std::span<const Uint256> scalars, curve::JacobianPoint<Params>& out,
                      const Phase& phase) {
    return report(phase, points.size(), out, [&](const curve::MsmOptions& options) {
      return curve::msm(points, scalars, kernels_, options);
    });
  }

  template <class Params>
  base::Status of_prepared(const PreparedSum<Params>& sum, const NumberedValues& values,
                           curve::JacobianPoint<Params>& out, const Phase& phase) {
    using Point = curve::JacobianPoint<Params>;
    const auto both = [&](const curve::MsmOptions& options) -> base::Result<Point> {
      ZKP_TRY(const Point plain,
              curve::msm(sum.plain, values.select(sum.plain_numbers).reveal(), kernels_, options));
      if (sum.table_numbers.empty()) return plain;
      ZKP_TRY(const Point tabled,
              curve::table_msm(sum.table, values.select(sum.table_numbers).reveal(), kernels_,
                               options));
      return plain + tabled;
    };
    return report(phase, sum.plain_numbers.size() + sum.table_numbers.size(), out, both);
  }

  template <class Params>
  base::Status of_wires(base::UnalignedSpan<curve::AffinePoint<Params>> points,
                        const std::optional<PreparedSum<Params>>& prepared,
                        curve::JacobianPoint<Params>& out, const Phase& phase) {
    if (prepared) return of_prepared(*prepared, {values_.reveal()}, out, phase);
    return of_key(points, values_.reveal(), out, phase);
  }

  base::Status of_c(G1& out) {
    RowValues rows;
    {
      const Stopwatch stopwatch(timings_.rows);
      ZKP_TRY(rows, evaluate_rows(key_, values_, kernels_, stop_.get_token()));
    }
    const bool is_prepared = prefers_prepared_c(prepared_, rows, values_.reveal(), kind_, kernels_);
    QuotientValues quotient;
    {
      const Stopwatch stopwatch(timings_.ntt);
      ZKP_TRY(quotient,
              quotient_values(std::move(rows), is_prepared ? prepared_.quotient : Quotient::coset,
                              kernels_, stop_.get_token()));
    }
    meter_.add(kNttWork * work_of_rows(), "quotient");
    if (is_prepared) {
      return of_prepared(*prepared_.c, {values_.reveal(), quotient.quotient(), quotient.products()},
                         out, {"MSM of C", work_of_wires() + work_of_rows(), timings_.msm_c});
    }
    Secret<G1> h;
    ZKP_CHECK(of_key(key_.h, quotient.quotient(), h.reveal_mutable(),
                     {"MSM of H", work_of_rows(), timings_.msm_h}));
    quotient = {};
    ZKP_CHECK(of_key(key_.c, values_.reveal().subspan(key_.public_count + 1), out,
                     {"MSM of C", work_of_wires(), timings_.msm_c}));
    out = out + h.reveal();
    return {};
  }

  const ProvingKeyView& key_;
  const PreparedKey nothing_prepared_ = {};
  const PreparedKey& prepared_;
  const circuit::Witness& values_;
  const Values kind_;
  const backend::Kernels& kernels_;
  curve::MsmBuffers buffers_;
  ProveTimings& timings_;
  std::stop_source stop_;
  std::stop_callback<std::function<void()>> forward_stop_;
  ProgressMeter meter_;
  std::mutex error_mutex_;
  std::optional<base::Error> error_;
};

}  // namespace

base::Result<Secret<Unblinded>> unblinded_proof(const ProvingKeyView& key,
                                                const circuit::Witness& values, Values kind,
                                                const ProveOptions& options,
                                                ProveTimings& timings) {
  return Parts(key, values, kind, options, timings).run();
}

}  // namespace zkp::prover::groth16
