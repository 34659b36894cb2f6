// The benchmark of whole Groth16 proofs.
#include <future>

#include <fmt/format.h>

#include "prover/circom/formats/points.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/prove.h"
#include "prover/math/parallel/scaling.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/memory.h"
#include "prover/systems/groth16/setup.h"
#include "prover/systems/groth16/synthetic.h"
#include "prover/tools/bench/measure.h"
#include "prover/tools/bench/this_curve_benchmarks.h"
#include "prover/tools/trusted_setup/groth16/circuit_hash.h"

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
  return Example{trusted_setup::write_development_key(std::move(key)), std::move(example.witness)};
}

base::Result<Benchmarks::Report> ThisCurveBenchmarks::groth16(const systems::LoadedKey& key,
                                                              const circom::Witness& witness,
                                                              const Options& options,
                                                              const Job& job) const {
  ZKP_TRY(const auto proving_key, groth16::view_zkey(key.file(), circom::PointChecks::none));
  Job quiet = job.unwatched();
  quiet.threads = static_cast<unsigned>(options.threads);
  const auto prove = [&] { return engine::prove(key, witness, quiet); };
  std::vector<base::Result<statement::JsonProof>> proofs;
  reset_peak_memory();
  const Measurement timing = measure(options.runs, [&] {
    std::vector<std::future<base::Result<statement::JsonProof>>> others;
    for (int i = 1; i < options.at_once; ++i)
      others.push_back(std::async(std::launch::async, prove));
    proofs.push_back(prove());
    for (auto& other : others) proofs.push_back(other.get());
  });
  const double peak_memory = peak_memory_mb();
  for (const auto& proof : proofs) ZKP_CHECK(proof);
  if (key.cache_state() == systems::CacheState::refuted) {
    return base::Error{
        base::ErrorCode::data_loss,
        "the cache gives invalid proofs, so the time would be that of the plain key"};
  }
  ZKP_TRY(const auto verifier,
          engine::system_of_key(key.file())
              .verifier(key.verification_key_json(), {job.kernels, job.random}));
  const auto verdict_time = measure(options.runs, [&] { (void)verifier->verify(*proofs.front()); });
  Report report;
  report["wires"] = proving_key.wire_count;
  report["domain_size"] = proving_key.domain_size();
  report["timing"] = name_of(job.timing);
  report["seconds"] = timing.seconds;
  report["spread"] = timing.spread;
  if (options.at_once > 1) {
    report["proofs_at_once"] = options.at_once;
    report["proofs_per_second"] = options.at_once / timing.seconds;
  }
  report["verify_seconds"] = verdict_time.seconds;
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
      const auto proof = key.prove(witness, quiet);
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
