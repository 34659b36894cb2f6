#include "prover/systems/groth16/prove.h"

#include <chrono>
#include <mutex>

#include <fmt/format.h>

#include "prover/curve/msm.h"
#include "prover/curve/msm_buffers.h"
#include "prover/job/progress_meter.h"
#include "prover/parallel/loops.h"
#include "prover/systems/groth16/quotient.h"

namespace zkp::prover::groth16 {
namespace {

using base::Error;
using base::ErrorCode;
using base::Secret;
using curve::G1;
using curve::G2;
using field::Limbs;

// Weights for the progress, relative to a point of an MSM in G1. Measured.
constexpr double kG2Work = 3;
constexpr double kNttWork = 0.5;

// Of a witness or a share.
base::Status check_values(const ProvingKeyHeader& key, const circuit::Witness& witness) {
  if (witness.size() != key.wire_count) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("witness: has {} values, want {}", witness.size(), key.wire_count)};
  }
  for (std::size_t wire = 0; wire < witness.size(); ++wire) {
    if (!field::less_than(witness.reveal()[wire], Fr::kModulus)) {
      return Error{
          ErrorCode::invalid_argument,
          fmt::format("witness: want a value below the field's modulus for wire {}", wire)};
    }
  }
  return {};
}

base::Status check_witness(const ProvingKeyHeader& key, const circuit::Witness& witness) {
  ZKP_CHECK(check_values(key, witness));
  if (witness.reveal()[0] != Limbs{1, 0, 0, 0}) {
    return Error{ErrorCode::invalid_argument, "witness: want the value 1 for wire 0"};
  }
  return {};
}

void assert_sizes(const ProvingKeyView& key) {
  ZKP_ASSERT(key.wire_count > key.public_count);
  ZKP_ASSERT(key.a.size() == key.wire_count && key.b1.size() == key.wire_count);
  ZKP_ASSERT(key.b2.size() == key.wire_count && key.h.size() == key.domain_size());
  ZKP_ASSERT(key.c.size() == key.wire_count - key.public_count - 1);
}

// Adds the time between its construction and its destruction to `seconds`.
class Stopwatch {
 public:
  explicit Stopwatch(double& seconds) : seconds_(seconds) {}
  ~Stopwatch() {
    seconds_ += std::chrono::duration<double>(std::chrono::steady_clock::now() - start_).count();
  }
  Stopwatch(const Stopwatch&) = delete;
  Stopwatch& operator=(const Stopwatch&) = delete;

 private:
  double& seconds_;
  const std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
};

// The MSMs of a proof, before blinding. Secret, because they reveal information about the witness.
struct Msms {
  G1 a, b1, c, h;
  G2 b2;
};

// Computes the MSMs of one proof in parallel. The first error stops the others.
class Parts {
 public:
  // Without `needs_b1`, that MSM is left out and its result is infinity.
  Parts(const ProvingKeyView& key, const circuit::Witness& witness, bool needs_b1,
        const ProveOptions& options, ProveTimings& timings)
      : key_(key),
        witness_(witness),
        b1_(needs_b1 ? key.b1 : base::UnalignedSpan<G1Affine>()),
        kernels_(options.kernels),
        buffers_(options.kernels),
        timings_(timings),
        forward_stop_(options.stop, [this] { stop_.request_stop(); }),
        meter_(options.progress, total_work()) {}

  base::Result<Secret<Msms>> run() {
    Msms& out = msms_.reveal_mutable();
    const std::span<const Limbs> w = witness_.reveal();
    const std::span<const Limbs> private_w = w.subspan(key_.public_count + 1);
    parallel::invoke(
        [&] { part([&] { return quotient(); }); },
        [&] { part([&] { return msm(key_.b2, w, out.b2, timings_.msm_b2, "MSM of B2"); }); },
        [&] { part([&] { return msm(key_.a, w, out.a, timings_.msm_a, "MSM of A"); }); },
        [&] {
          part([&] { return msm(b1_, w.first(b1_.size()), out.b1, timings_.msm_b1, "MSM of B1"); });
        },
        [&] { part([&] { return msm(key_.c, private_w, out.c, timings_.msm_c, "MSM of C"); }); });
    if (error_) return *std::move(error_);
    return std::move(msms_);
  }

 private:
  [[nodiscard]] double total_work() const {
    return static_cast<double>(key_.domain_size()) * (1 + kNttWork) +
           static_cast<double>(key_.a.size() + b1_.size() + key_.c.size()) +
           static_cast<double>(key_.b2.size()) * kG2Work;
  }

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

  template <class Params>
  base::Status msm(base::UnalignedSpan<curve::AffinePoint<Params>> points,
                   std::span<const Limbs> scalars, curve::JacobianPoint<Params>& out,
                   double& seconds, const char* stage) {
    const Stopwatch stopwatch(seconds);
    std::size_t left = points.size();
    const auto add_progress = [&](std::size_t count) {
      const double point_work = std::is_same_v<Params, curve::G2Params> ? kG2Work : 1;
      meter_.add(point_work * static_cast<double>(count), stage);
      left -= count;
    };
    ZKP_TRY(out, curve::msm(
                     points, scalars, kernels_,
                     {.stop = stop_.get_token(), .buffers = &buffers_, .progress = add_progress}));
    add_progress(left);
    return {};
  }

  base::Status quotient() {
    RowValues rows;
    base::SecretVector<Fr> scalars;
    {
      const Stopwatch stopwatch(timings_.rows);
      ZKP_TRY(rows, evaluate_rows(key_, witness_, kernels_, stop_.get_token()));
    }
    {
      const Stopwatch stopwatch(timings_.ntt);
      ZKP_TRY(scalars,
              quotient_values(std::move(rows), key_.domain_log, kernels_, stop_.get_token()));
    }
    meter_.add(kNttWork * static_cast<double>(key_.domain_size()), "quotient");
    static_assert(sizeof(Fr) == sizeof(Limbs));
    const std::span<const Limbs> limbs(&scalars.reveal()[0].limb, scalars.size());
    return msm(key_.h, limbs, msms_.reveal_mutable().h, timings_.msm_h, "MSM of H");
  }

  const ProvingKeyView& key_;
  const circuit::Witness& witness_;
  const base::UnalignedSpan<G1Affine> b1_;
  const backend::Kernels& kernels_;
  curve::MsmBuffers buffers_;
  ProveTimings& timings_;
  std::stop_source stop_;
  std::stop_callback<std::function<void()>> forward_stop_;
  ProgressMeter meter_;
  Secret<Msms> msms_;
  std::mutex error_mutex_;
  std::optional<Error> error_;
};

// Groth 2016, section 3.2:
//   A = alpha + a + r delta
//   B = beta + b + s delta
//   C = c + h + s A + r B - r s delta
Proof blind(const ProvingKeyHeader& key, const Msms& msms, const Blinding& blinding) {
  const auto& [r, s] = blinding;
  const G1 delta1 = G1::from_affine(key.delta1);
  const G2 delta2 = G2::from_affine(key.verifying.delta2);
  const G1 a = msms.a + key.verifying.alpha1 + delta1 * r;
  const G1 b1 = msms.b1 + key.beta1 + delta1 * s;
  const G2 b2 = msms.b2 + key.verifying.beta2 + delta2 * s;
  const G1 c = msms.c + msms.h + a * s + b1 * r + delta1 * -(r * s);
  return {a.to_affine(), b2.to_affine(), c.to_affine()};
}

base::Result<Secret<Proof>> blinded_proof(const ProvingKeyView& key,
                                          const circuit::Witness& witness,
                                          const Secret<Blinding>& blinding,
                                          const ProveOptions& options, ProveTimings* timings) {
  ProveTimings measured;
  Secret<Proof> proof;
  {
    const Stopwatch stopwatch(measured.total);
    const bool needs_b1 = !blinding.reveal().r.is_zero();
    Parts parts(key, witness, needs_b1, options, measured);
    ZKP_TRY(const Secret<Msms> msms, parts.run());
    proof.reveal_mutable() = blind(key, msms.reveal(), blinding.reveal());
  }
  if (timings != nullptr) *timings = measured;
  return proof;
}

}  // namespace

base::Result<Proof> prove(const ProvingKeyView& key, const circuit::Witness& witness,
                          const ProveOptions& options, ProveTimings* timings) {
  assert_sizes(key);
  ZKP_CHECK(check_witness(key, witness));
  Secret<Blinding> blinding;
  if (options.fixed_blinding != nullptr) {
    blinding.reveal_mutable() = *options.fixed_blinding;
  } else {
    blinding.reveal_mutable() = {Fr::random(options.random), Fr::random(options.random)};
  }
  ZKP_TRY(const Secret<Proof> proof, blinded_proof(key, witness, blinding, options, timings));
  return proof.reveal();
}

base::Result<Secret<Proof>> prove_share(const ProvingKeyView& key, const circuit::Witness& share,
                                        const ProveOptions& options, ProveTimings* timings) {
  assert_sizes(key);
  ZKP_CHECK(check_values(key, share));
  return blinded_proof(key, share, {}, options, timings);
}

base::Result<std::vector<Fr>> public_signals_of(const ProvingKeyHeader& key,
                                                const circuit::Witness& witness) {
  ZKP_CHECK(check_witness(key, witness));
  std::vector<Fr> signals;
  signals.reserve(key.public_count);
  for (const Limbs& value : witness.reveal().subspan(1, key.public_count)) {
    signals.push_back(Fr::from_standard(value));
  }
  return signals;
}

}  // namespace zkp::prover::groth16
