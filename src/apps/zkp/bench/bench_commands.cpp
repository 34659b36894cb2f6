// The commands of `zkp bench`, which measure the prover.
#include <algorithm>
#include <fstream>
#include <optional>

#include "apps/zkp/bench/time_leaks.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/timing.h"
#include "apps/zkp/shared/witness_files.h"
#include "base/os/new_file.h"
#include "base/os/proof_memory.h"
#include "cli/output/answer.h"
#include "cli/output/table.h"
#include "cli/program/machine.h"
#include "cluster/catalogue/solved_request.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/prepared.h"
#include "prover/math/parallel/threads.h"
#include "prover/tools/benchmarks.h"
#include "statement/proof_systems.h"

namespace zkp::apps {
namespace {

const tools::Benchmarks& benchmarks_of(const prover::engine::Curve& curve) {
  const auto curves = prover::engine::curves();
  const auto index = static_cast<std::size_t>(std::ranges::find(curves, &curve) - curves.begin());
  return *prover::engine::implementations<tools::Benchmarks>()[index];
}

struct BenchOptions : tools::Benchmarks::Options {
  BenchOptions() { threads = static_cast<int>(cli::core_count()); }

  std::size_t constraints = 65'520;
  std::string zkey, witness, request, wasm, input, save, cache;
  bool reduce_inputs = false;
  LeakFiles leak_files;
  Timing timing = Timing::uniform;
  cli::AnswerFormat format;
  const prover::engine::Curve* curve = &prover::engine::default_curve();
};

base::Result<tools::Benchmarks::Example> example_of_request(std::string_view json,
                                                            const prover::Job& job) {
  ZKP_TRY(auto solved, cluster::catalogue::solve_request(json));
  ZKP_TRY(auto key, ceremony_of(tools_of_file(solved.r1cs)).make_development_key(solved.r1cs, job));
  return tools::Benchmarks::Example{std::move(key), std::move(solved.witness)};
}

std::string cpu_name() {
  std::ifstream info("/proc/cpuinfo");
  for (std::string line; std::getline(info, line);) {
    if (line.starts_with("model name")) return line.substr(line.find(':') + 2);
  }
  return "unknown";
}

std::string describe_report(const cli::Json& report, std::size_t width) {
  cli::Table table;
  for (const auto& [name, value] : report.items()) {
    table.add_value(name, value.is_number_float() ? fmt::format("{:.4g}", value.get<double>())
                          : value.is_string()     ? value.get<std::string>()
                                                  : value.dump());
  }
  return table.text(width);
}

// printing() makes a command that runs a Measure, and prints its result with facts of the machine.
using Measure = std::function<base::Result<cli::Json>(const BenchOptions&, const prover::Job&)>;
auto printing(const char* what, Measure measure) {
  return [what, measure = std::move(measure)](const BenchOptions& options,
                                              const cli::Environment& environment) -> base::Status {
    ZKP_TRY(const cli::Json measured, measure(options, {.kernels = environment.kernels,
                                                        .random = environment.random,
                                                        .stop = environment.stop,
                                                        .timing = options.timing}));
    cli::Json report = {{"bench", what},
                        {"cpu", cpu_name()},
                        {"kernels", environment.kernels.name},
                        {"threads", options.threads},
                        {"runs", options.runs}};
    report.update(measured);
    cli::print_answer(options.format, report, describe_report);
    return {};
  };
}

base::Result<cli::Json> bench_field(const BenchOptions& options, const prover::Job& job) {
  return benchmarks_of(*options.curve).field(job);
}
base::Result<cli::Json> bench_ntt(const BenchOptions& options, const prover::Job& job) {
  return benchmarks_of(*options.curve).ntt(options, job);
}
base::Result<cli::Json> bench_msm(const BenchOptions& options, const prover::Job& job) {
  return benchmarks_of(*options.curve).msm(options, job);
}

base::Result<cli::Json> bench_witness(const BenchOptions& options, const prover::Job& job) {
  base::keep_memory_for_proofs();  // Workers call this too.
  ZKP_TRY(const auto source, UserFile::open(options.input, Kind::json));
  ZKP_TRY(const auto wasm, UserFile::open(options.wasm, Kind::wasm));
  ZKP_TRY_FILE(const auto program, options.wasm, prover::engine::read_program(wasm.bytes()));
  const prover::engine::Curve& curve = program->curve();
  ZKP_TRY_FILE(const auto inputs, options.input,
               curve.read_inputs(source.text(), {.reduce = options.reduce_inputs}));
  auto figures = benchmarks_of(curve).witness(wasm.bytes(), inputs, options, job);
  if (figures.ok()) return figures;
  return WitnessFiles{options.wasm, options.input}.add_culprit(std::move(figures).error());
}

// Makes a key and a witness, and saves both if the options ask for that. Returns the key as a
// mapped file, because that is how provers hold their keys.
base::Result<base::MappedFile> make_example(const BenchOptions& options, prover::Job job,
                                            prover::circom::Witness& witness) {
  std::vector<cli::Output> outputs;
  if (!options.save.empty()) {
    outputs = {{options.save + ".zkey", Kind::zkey},
               {options.save + ".wtns", Kind::wtns, base::kPrivateFileMode}};
  }
  ZKP_TRY(auto out, cli::OutputFiles::open(outputs, {options.request}, job.stop));
  std::optional<UserFile> request;
  if (!options.request.empty()) {
    ZKP_TRY(request, UserFile::open(options.request, Kind::json));
  }
  cli::ProgressLine progress("setup");
  job.progress = progress.listener();
  auto example = request ? example_of_request(request->text(), job)
                         : benchmarks_of(*options.curve).make_example(options.constraints, job);
  if (!example.ok()) {
    const bool is_about_request = request && example.error().code != base::ErrorCode::cancelled;
    return is_about_request ? about_file(options.request, example.error()) : example.error();
  }
  witness = std::move(example->witness);
  if (!options.save.empty()) {
    const base::SecretBytes wtns = options.curve->write_witness(witness);
    ZKP_CHECK(out.save({example->zkey, wtns.reveal()}));
    return base::MappedFile::open(options.save + ".zkey");
  }
  ZKP_TRY(auto file, base::NewFile::create_unnamed(std::filesystem::temp_directory_path()));
  ZKP_CHECK(file.append(example->zkey));
  return file.map();
}

base::Result<cli::Json> bench_groth16(const BenchOptions& options, const prover::Job& job) {
  namespace engine = prover::engine;
  base::keep_memory_for_proofs();  // The memory prediction is for workers, which call this too.
  // The proofs get as many threads as the user asks for, even if there are fewer cores.
  const auto measure = [&](base::ByteView zkey, const prover::circom::Witness& witness,
                           const std::optional<engine::Cache>& cache) -> base::Result<cli::Json> {
    prover::math::parallel::limit_total_threads(
        std::max(static_cast<unsigned>(options.threads), cli::core_count()));
    ZKP_TRY(const auto key, engine::load_key(zkey, 0, statement::kGroth16));
    if (cache) ZKP_CHECK(cache->check_serves(job.timing));
    if (cache) ZKP_CHECK(about(base::Subject::cache, cache->use_for(*key)));
    return benchmarks_of(engine::curve_of_file(zkey)).groth16(*key, witness, options, job);
  };
  prover::circom::Witness witness;
  if (options.zkey.empty()) {
    ZKP_TRY(const base::MappedFile key, make_example(options, job, witness));
    return measure(key.bytes(), witness, std::nullopt);
  }
  ZKP_TRY(const auto zkey, UserFile::open(options.zkey, Kind::zkey));
  // The witness is read on the key's curve, which a damaged key does not tell.
  ZKP_CHECK(
      about_file(options.zkey, engine::system_of_key(zkey.bytes()).public_count(zkey.bytes())));
  if (!options.witness.empty()) {
    ZKP_TRY(const auto wtns, UserFile::open(options.witness, Kind::wtns));
    ZKP_TRY_FILE(witness, options.witness,
                 engine::curve_of_file(zkey.bytes()).read_witness(wtns.bytes(), 0));
  }
  std::optional<engine::Cache> cache;
  if (!options.cache.empty()) {
    ZKP_TRY(auto file, engine::Cache::map_file(options.cache));
    ZKP_TRY_FILE(cache, options.cache, engine::Cache::read(std::move(file)));
  }
  return about_inputs({{base::Subject::zkey, options.zkey}, {base::Subject::cache, options.cache}},
                      measure(zkey.bytes(), witness, cache));
}

base::Result<cli::Json> bench_timing(const BenchOptions& options, prover::Job job) {
  base::keep_memory_for_proofs();
  job.threads = static_cast<unsigned>(options.threads);
  return measure_time_leaks(options.leak_files, options.runs, job);
}

void declare_runs(CLI::App& command, BenchOptions& options) {
  command.add_option("--threads", options.threads, "Threads (default: all cores)")
      ->check(CLI::Range(1, 1024));
  command
      .add_option("--runs", options.runs,
                  fmt::format("Number of runs; prints the median (default {})", options.runs))
      ->check(CLI::Range(1, 1000));
  cli::add_answer_format(command, options.format);
}

CLI::Option* declare_curve(CLI::App& command, BenchOptions& options) {
  const auto check = [](const std::string& name) {
    return prover::engine::curve_named(name) != nullptr ? "" : "want bn128 or bls12381";
  };
  const auto choose = [&options](const std::string& name) {
    options.curve = prover::engine::curve_named(name);
  };
  return command.add_option_function<std::string>("--curve", choose, "bn128 (default) or bls12381")
      ->check(check);
}

void declare_timing(CLI::App& command, BenchOptions& options) {
  options.runs = 50;
  declare_runs(command, options);
  LeakFiles& files = options.leak_files;
  command.add_option("zkey", files.zkey, "Proving key (.zkey)")->required();
  command.add_option("wasm", files.wasm, "Witness program (.wasm)")->required();
  command.add_option("inputs", files.inputs, "Inputs to compare (JSON)")->required();
  add_reduce_inputs_option(command, files.reduce_inputs);
  command.add_option("--cache", files.cache, "Use this cache instead of KEY.zkey.prepared");
  cli::add_timing_option(command, options.timing);
}

}  // namespace

void add_bench_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* group = cli::add_command_group(app, "bench", "Measure the prover on this machine");
  cli::add_command<BenchOptions>(
      *group, chosen, "field", "Measure field multiplications on one thread",
      [](CLI::App& command, BenchOptions& options) {
        declare_runs(command, options);
        declare_curve(command, options);
      },
      printing("field", bench_field));
  cli::add_command<BenchOptions>(
      *group, chosen, "ntt", "Measure a forward NTT over Fr",
      [](CLI::App& command, BenchOptions& options) {
        declare_runs(command, options);
        declare_curve(command, options);
        command.add_option("--log", options.log_size, "log2 of the size (default 16)")
            ->check(CLI::Range(1, 26));
      },
      printing("ntt", bench_ntt));
  cli::add_command<BenchOptions>(
      *group, chosen, "msm", "Measure a multi-scalar multiplication with random scalars",
      [](CLI::App& command, BenchOptions& options) {
        declare_runs(command, options);
        declare_curve(command, options);
        command.add_option("--log", options.log_size, "log2 of the number of points (default 16)")
            ->check(CLI::Range(1, 24));
        command.add_option("--group", options.group, "Group of the points")
            ->check(CLI::IsMember({"g1", "g2"}));
        command.add_flag("--windows", options.windows,
                         "Also measure other window widths, and compare them with the cost model");
      },
      printing("msm", bench_msm));
  cli::add_command<BenchOptions>(
      *group, chosen, "groth16",
      "Measure a whole proof, for a key and a witness, a request, or a synthetic circuit",
      [](CLI::App& command, BenchOptions& options) {
        declare_runs(command, options);
        CLI::Option* zkey = command.add_option("zkey", options.zkey, "Proving key (.zkey)");
        command.add_option("witness", options.witness, "Witness (.wtns)")->needs(zkey);
        command.add_option("--cache", options.cache, "Use this result of `zkp zkey prepare`")
            ->needs(zkey);
        command
            .add_option("--request", options.request,
                        "Prove the body of a POST /api/v1/proof (JSON) for a built-in circuit, "
                        "with a new key")
            ->check(CLI::ExistingFile)
            ->excludes(zkey)
            ->excludes(declare_curve(command, options)->excludes(zkey));
        command
            .add_option("--constraints", options.constraints,
                        "Size of the synthetic circuit (default 65520)")
            ->check(CLI::Range(1, 1 << 26));
        command
            .add_option("--save", options.save,
                        "Keep the new key and its witness as NAME.zkey and NAME.wtns")
            ->excludes(zkey);
        cli::add_timing_option(command, options.timing);
        command.add_option("--at-once", options.at_once, "Make several proofs at the same time")
            ->check(CLI::Range(1, 64));
        command.add_flag("--scaling", options.scaling,
                         "Also calculate how much faster a proof is on more cores, from the "
                         "lengths of its tasks");
      },
      printing("groth16", bench_groth16));
  cli::add_command<BenchOptions>(
      *group, chosen, "witness", "Measure a witness program of circom, interpreted and unrolled",
      [](CLI::App& command, BenchOptions& options) {
        declare_runs(command, options);
        command.add_option("wasm", options.wasm, "Witness program (.wasm)")->required();
        command.add_option("input", options.input, "Inputs (JSON)")->required();
        add_reduce_inputs_option(command, options.reduce_inputs);
      },
      printing("witness", bench_witness));
  cli::add_command<BenchOptions>(
      *group, chosen, "timing",
      "Test whether the time of a loaded circuit's proofs tells inputs apart", declare_timing,
      printing("timing", bench_timing));
}

}  // namespace zkp::apps
