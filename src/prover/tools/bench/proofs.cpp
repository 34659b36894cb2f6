// The benchmark of whole Groth16 proofs.
#include <future>
#include <optional>

#include <fmt/format.h>

#include "prover/circom/formats/points.h"
#include "prover/engine/all_curves.h"
#include "prover/math/parallel/scaling.h"
#include "prover/math/parallel/threads.h"
#include "prover/systems/groth16/at_once.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/setup.h"
#include "prover/systems/groth16/synthetic.h"
#include "prover/systems/groth16/verify.h"
#include "prover/tools/bench/measure.h"
#include "prover/tools/bench/this_curve_benchmarks.h"
#include "prover/tools/ceremony/groth16/circuit_hash.h"

namespace zkp::prover::tools::inline ZKP_CURVE {
namespace {

namespace groth16 = systems::groth16;

Benchmarks::Report describe_scaling(const math::parallel::Scaling& scaling) {
  Benchmarks::Report report = {{"cpu_seconds", scaling.work},
                               {"longest_sequence_seconds", scaling.span}};
  for (const int cores : {4, 16, 64}) {
    report[fmt::format("speedup_on_{}_cores", cores)] = {scaling.min_speedup(cores),
                                                         scaling.max_speedup(cores)};
  }
  return report;
}

}  // namespace

base::Result<Benchmarks::Example> ThisCurveBenchmarks::make_example(std::size_t constraints,
                                                                    const Job& job) const {
  auto example = groth16::synthetic_circuit(constraints, 1);
  ZKP_TRY(auto key, groth16::setup(example.system, job));
  return Example{ceremony::write_development_key(std::move(key)), std::move(example.witness)};
}

base::Result<Benchmarks::Report> ThisCurveBenchmarks::groth16(
    base::ByteView zkey, const circom::Witness& witness, std::optional<base::ArrayReader> cache,
    const Options& options, const Job& job) const {
  ZKP_TRY(const auto proving_key, groth16::view_zkey(zkey, circom::PointChecks::none));
  std::optional<groth16::PreparedKey> prepared;
  if (cache) {
    ZKP_TRY(prepared, about(base::Subject::cache, groth16::read_prepared_key(*cache, proving_key)));
  }
  ZKP_TRY(const auto signals, groth16::public_signals_of(proving_key, witness));
  if (prepared && !prepared->serves(job.timing)) prepared.reset();
  const groth16::UniformPlans plans(proving_key, prepared ? &*prepared : nullptr);
  const bool is_uniform =
      job.timing == Timing::uniform || (prepared && prepared->needs_uniform_work());
  const Job quiet = job.unwatched();
  groth16::ProveTimings phases;
  const auto prove = [&](groth16::ProveTimings* phase_timings) {
    return groth16::prove_at_once(proving_key, witness, quiet,
                                  {.prepared = prepared ? &*prepared : nullptr,
                                   .timings = phase_timings,
                                   .uniform = is_uniform ? &plans : nullptr});
  };
  const auto thread_count = static_cast<unsigned>(options.threads);
  const auto prove_in_parallel = [&](groth16::ProveTimings* phase_timings) {
    return math::parallel::run_on(thread_count, [&] { return prove(phase_timings); });
  };
  std::vector<base::Result<groth16::Proof>> proofs;
  reset_peak_memory();
  const Measurement timing = measure(options.runs, [&] {
    std::vector<std::future<base::Result<groth16::Proof>>> others;
    for (int i = 1; i < options.at_once; ++i) {
      others.push_back(std::async(std::launch::async, prove_in_parallel, nullptr));
    }
    proofs.push_back(prove_in_parallel(&phases));
    for (auto& other : others) proofs.push_back(other.get());
  });
  const double peak_memory = peak_memory_mb();
  const groth16::PrecomputedVerifyingKey key(proving_key.verifying);
  for (const auto& proof : proofs) {
    if (!proof.ok()) return proof.error();
    if (!groth16::verify(key, signals, *proof).valid) {
      return base::Error{base::ErrorCode::failed_precondition, "the proof does not verify"};
    }
  }
  const auto verdict_time =
      measure(options.runs, [&] { (void)groth16::verify(key, signals, *proofs.front()); });
  Report report;
  report["wires"] = proving_key.wire_count;
  report["domain_size"] = proving_key.domain_size();
  report["timing"] = name_of(job.timing == Timing::uniform ? job.timing
                             : prepared                    ? prepared->timing
                                                           : Timing::standard);
  report["seconds"] = timing.seconds;
  report["spread"] = timing.spread;
  if (options.at_once > 1) {
    report["proofs_at_once"] = options.at_once;
    report["proofs_per_second"] = options.at_once / timing.seconds;
  }
  report["verify_seconds"] = verdict_time.seconds;
  // These times come from the last run. Phases overlap, so their sum may exceed the total.
  report["phases_seconds"] = {{"rows", phases.rows},     {"transforms", phases.ntt},
                              {"msm_a", phases.msm_a},   {"msm_b1", phases.msm_b1},
                              {"msm_b2", phases.msm_b2}, {"msm_c", phases.msm_c},
                              {"msm_h", phases.msm_h},   {"total", phases.total}};
  const groth16::KeySizes sizes{.wire_count = proving_key.wire_count,
                                .public_count = proving_key.public_count,
                                .domain_size = proving_key.domain_size(),
                                .coefficient_count = proving_key.terms.size()};
  const double predicted = static_cast<double>(groth16::predicted_memory_bytes(
                               sizes, static_cast<std::size_t>(options.threads))) /
                           (1 << 20);
  report["predicted_memory_mb"] = predicted;
  report["peak_memory_mb"] = peak_memory;
  if (options.at_once == 1) report["predicted_to_peak"] = predicted / peak_memory;
  if (options.scaling) {
    base::Status status;
    const auto scaling = math::parallel::measure_scaling([&] {
      const auto proof = prove(nullptr);
      if (!proof.ok()) status = proof.error();
    });
    ZKP_CHECK(status);
    report["scaling"] = describe_scaling(scaling);
  }
  return report;
}

}  // namespace zkp::prover::tools::inline ZKP_CURVE

namespace zkp::prover::engine {

template <>
const tools::Benchmarks& implementation<tools::Benchmarks, CurveId::ZKP_CURVE>() {
  static const tools::ThisCurveBenchmarks kOnly;
  return kOnly;
}

}  // namespace zkp::prover::engine
