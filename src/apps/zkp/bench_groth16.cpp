// zkp bench groth16
#include <filesystem>
#include <future>
#include <optional>

#include <fmt/format.h>

#include "apps/zkp/bench.h"
#include "apps/zkp/files.h"
#include "base/os/new_file.h"
#include "cli/program/machine.h"
#include "cli/program/program.h"
#include "prover/circuit/catalogue/inputs_json.h"
#include "prover/engine/prepared.h"
#include "prover/formats/points.h"
#include "prover/formats/wtns.h"
#include "prover/parallel/scaling.h"
#include "prover/parallel/threads.h"
#include "prover/systems/groth16/ceremony/new_key.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/prove.h"
#include "prover/systems/groth16/setup.h"
#include "prover/systems/groth16/synthetic.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::apps {
namespace {

namespace groth16 = prover::groth16;
namespace formats = prover::formats;

struct ProvingWork {
  // `key` points into one of these.
  std::optional<UserFile> file;
  std::optional<base::MappedFile> made;
  groth16::ProvingKeyView key;
  prover::circuit::Witness witness;
  std::optional<prover::engine::Cache> cache;
  std::optional<groth16::PreparedKey> prepared;  // points into the cache
};

base::Status open_files(const std::string& zkey, const std::string& witness, ProvingWork& work) {
  ZKP_TRY(work.file, UserFile::open(zkey, Kind::zkey));
  ZKP_TRY_FILE(work.key, zkey, groth16::view_zkey(work.file->bytes(), formats::PointChecks::none));
  if (witness.empty()) return {};
  ZKP_TRY(const auto wtns, UserFile::open(witness, Kind::wtns));
  ZKP_TRY_FILE(work.witness, witness, formats::read_wtns(wtns.bytes()));
  return {};
}

base::Result<prover::circuit::ConstraintSystem> make_circuit(const BenchOptions& options,
                                                             prover::circuit::Witness& witness) {
  if (options.request.empty()) {
    auto made = groth16::synthetic_circuit(options.constraints, 1);
    witness = std::move(made.witness);
    return std::move(made.system);
  }
  ZKP_TRY(const auto source, UserFile::open(options.request, Kind::json));
  ZKP_TRY_FILE(const auto request, options.request, base::parse_json(source.text()));
  ZKP_TRY_FILE(const auto inputs, options.request, prover::circuit::read_inputs(request));
  ZKP_TRY_FILE(const auto shape, options.request,
               prover::circuit::shape_of(request.value("circuit_type", ""), inputs));
  ZKP_TRY(witness, prover::circuit::solve(shape, inputs));
  return prover::circuit::build(shape);
}

// Makes a key, and saves it and the witness if the options ask for it.
base::Result<ProvingWork> make_key(const BenchOptions& options, const Environment& environment) {
  std::vector<Output> outputs;
  if (!options.save.empty()) {
    outputs = {{options.save + ".zkey", Kind::zkey},
               {options.save + ".wtns", Kind::wtns, base::kPrivateFileMode}};
  }
  ZKP_TRY(auto out, OutputFiles::open(outputs, {options.request}, environment.stop));
  ProvingWork work;
  ZKP_TRY(const auto system, make_circuit(options, work.witness));
  ProgressLine progress("setup");
  ZKP_TRY(const auto key, groth16::setup(system, {.kernels = environment.kernels,
                                                  .random = environment.random,
                                                  .stop = environment.stop,
                                                  .progress = progress.listener()}));
  if (!options.save.empty()) {
    ZKP_CHECK(out.save({groth16::write_zkey(key), formats::write_wtns(work.witness).reveal()}));
    ZKP_CHECK(open_files(options.save + ".zkey", "", work));
    return work;
  }
  ZKP_TRY(auto file, base::NewFile::create_unnamed(std::filesystem::temp_directory_path()));
  ZKP_CHECK(file.append(groth16::write_zkey(key)));
  ZKP_TRY(work.made, file.map());
  ZKP_TRY(work.key, groth16::view_zkey(work.made->bytes(), formats::PointChecks::none));
  return work;
}

base::Result<ProvingWork> proving_work(const BenchOptions& options,
                                       const Environment& environment) {
  if (options.zkey.empty()) return make_key(options, environment);
  ProvingWork work;
  ZKP_CHECK(open_files(options.zkey, options.witness, work));
  if (options.cache.empty()) return work;
  ZKP_TRY(auto file, base::MappedFile::open(options.cache));
  ZKP_TRY_FILE(work.cache, options.cache,
               prover::engine::Cache::read(base::SharedBytes::of(std::move(file))));
  ZKP_TRY_FILE(auto part, options.cache, work.cache->part_of_key(work.file->bytes()));
  ZKP_TRY_FILE(work.prepared, options.cache, groth16::read_prepared_key(part, work.key));
  return work;
}

Json describe_scaling(const prover::parallel::Scaling& scaling) {
  Json report = {{"cpu_seconds", scaling.work}, {"longest_sequence_seconds", scaling.span}};
  for (const int cores : {4, 16, 64}) {
    report[fmt::format("speedup_on_{}_cores", cores)] = {scaling.min_speedup(cores),
                                                         scaling.max_speedup(cores)};
  }
  return report;
}

}  // namespace

base::Status bench_groth16(const BenchOptions& options, const Environment& environment) {
  return_freed_memory();  // as in workers, whose memory predicted_memory_bytes() is about
  ZKP_TRY(const ProvingWork work, proving_work(options, environment));
  ZKP_TRY(const auto signals, groth16::public_signals_of(work.key, work.witness));
  groth16::ProveTimings timings;
  const auto prove = [&](groth16::ProveTimings* its_timings) {
    return groth16::prove(work.key, work.witness,
                          {.kernels = environment.kernels,
                           .random = environment.random,
                           .stop = environment.stop,
                           .prepared = work.prepared ? &*work.prepared : nullptr},
                          its_timings);
  };
  // As many threads as asked for, also if there are fewer cores.
  const auto thread_count = static_cast<unsigned>(options.threads);
  prover::parallel::share_cores(std::max(thread_count, core_count()));
  const auto prove_in_parallel = [&](groth16::ProveTimings* its_timings) {
    return prover::parallel::run_on(thread_count, [&] { return prove(its_timings); });
  };
  std::vector<base::Result<groth16::Proof>> proofs;
  forget_peak_memory();
  const auto seconds = measure(options.runs, [&] {
    std::vector<std::future<base::Result<groth16::Proof>>> others;
    for (int i = 1; i < options.at_once; ++i) {
      others.push_back(std::async(std::launch::async, prove_in_parallel, nullptr));
    }
    proofs.push_back(prove_in_parallel(&timings));
    for (auto& other : others) proofs.push_back(other.get());
  });
  const double peak_memory = peak_memory_mb();
  const groth16::PreparedVerifyingKey key(work.key.verifying);
  for (const auto& proof : proofs) {
    if (!proof.ok()) return proof.error();
    if (!groth16::verify(key, signals, *proof).valid) {
      return base::Error{base::ErrorCode::failed_precondition, "the proof does not verify"};
    }
  }
  const auto verdict_time =
      measure(options.runs, [&] { (void)groth16::verify(key, signals, *proofs.front()); });
  Json report = heading("groth16", options, environment);
  report["wires"] = work.key.wire_count;
  report["domain_size"] = work.key.domain_size();
  report["seconds"] = median(seconds);
  report["spread"] = spread(seconds);
  if (options.at_once > 1) {
    report["proofs_at_once"] = options.at_once;
    report["proofs_per_second"] = options.at_once / median(seconds);
  }
  report["verify_seconds"] = median(verdict_time);
  // Of the last run. Phases overlap, so their sum may exceed the total.
  report["phases_seconds"] = {{"rows", timings.rows},     {"transforms", timings.ntt},
                              {"msm_a", timings.msm_a},   {"msm_b1", timings.msm_b1},
                              {"msm_b2", timings.msm_b2}, {"msm_c", timings.msm_c},
                              {"msm_h", timings.msm_h},   {"total", timings.total}};
  const groth16::KeySizes sizes{.wire_count = work.key.wire_count,
                                .public_count = work.key.public_count,
                                .domain_size = work.key.domain_size(),
                                .coefficient_count = work.key.terms.size()};
  const double predicted = static_cast<double>(groth16::predicted_memory_bytes(
                               sizes, static_cast<std::size_t>(options.threads))) /
                           (1 << 20);
  report["predicted_memory_mb"] = predicted;
  report["peak_memory_mb"] = peak_memory;
  if (options.at_once == 1) report["predicted_to_peak"] = predicted / peak_memory;
  if (options.scaling) {
    base::Status status;
    const auto scaling = prover::parallel::measure_scaling([&] {
      const auto proof = prove(nullptr);
      if (!proof.ok()) status = proof.error();
    });
    ZKP_CHECK(status);
    report["scaling"] = describe_scaling(scaling);
  }
  print_answer(options.format, report, describe_report);
  return {};
}

}  // namespace zkp::apps
