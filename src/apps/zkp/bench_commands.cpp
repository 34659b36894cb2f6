// zkp bench field | msm | ntt | groth16 | witness: measures the prover. Figures are medians of
// several runs.
#include <algorithm>
#include <optional>

#include <tbb/task_arena.h>

#include "apps/zkp/bench.h"
#include "apps/zkp/commands.h"
#include "apps/zkp/files.h"
#include "prover/curve/msm.h"
#include "prover/poly/domain.h"
#include "prover/witness/program.h"

namespace zkp::apps {
namespace {

namespace backend = prover::backend;
namespace field = prover::field;
using field::Fq;
using field::Fr;

template <class Field>
std::vector<Field> random_elements(std::size_t count, base::Random& random) {
  std::vector<Field> elements(count);
  for (Field& element : elements) element = Field::random(random);
  return elements;
}

// Nanoseconds per field multiplication: of arrays in the L1 cache, and in registers, which is the
// peak rate.
template <class Field>
struct MultiplicationNs {
  double arrays, peak;

  MultiplicationNs(const backend::Kernels& kernels, base::Random& random) {
    constexpr std::size_t kBatch = 256, kRepeats = 2000;
    std::vector<Field> a = random_elements<Field>(kBatch, random);
    const std::vector<Field> b = random_elements<Field>(kBatch, random);
    const auto& table = backend::kernels_for<Field>(kernels);
    const double ns = 1e9 / (kBatch * kRepeats);
    arrays = ns * median(measure(7, [&] {
               for (std::size_t i = 0; i < kRepeats; ++i) {
                 table.multiply(a.data(), a.data(), b.data(), kBatch);
               }
             }));
    peak = ns * median(measure(7, [&] {
             table.multiply_repeatedly(a.data(), a.data(), b.data(), kRepeats, kBatch);
           }));
  }
};

base::Status bench_field(const BenchOptions& options, const Environment& environment) {
  Json report = heading("field", options, environment);
  report["threads"] = 1;
  const MultiplicationNs<Fr> fr(environment.kernels, environment.random);
  const MultiplicationNs<Fq> fq(environment.kernels, environment.random);
  const MultiplicationNs<Fq> portable(backend::portable_kernels(), environment.random);
  report["fr_product_ns"] = fr.arrays;
  report["fq_product_ns"] = fq.arrays;
  report["fr_product_peak_ns"] = fr.peak;
  report["fq_product_peak_ns"] = fq.peak;
  report["portable_fq_product_ns"] = portable.arrays;
  report["faster_than_portable"] = portable.arrays / fq.arrays;
  print_answer(options.format, report, describe_report);
  return {};
}

base::Status bench_ntt(const BenchOptions& options, const Environment& environment) {
  const prover::poly::Domain domain(static_cast<std::size_t>(options.log_size),
                                    environment.kernels);
  std::vector<Fr> values = random_elements<Fr>(domain.size(), environment.random);
  base::Status status;
  tbb::task_arena arena(options.threads);
  const auto seconds = measure(options.runs, [&] {
    arena.execute([&] { status = domain.forward(values, environment.stop); });
  });
  if (!status.ok()) return status;
  Json report = heading("ntt", options, environment);
  report["log_size"] = options.log_size;
  report["seconds"] = median(seconds);
  report["spread"] = spread(seconds);
  const double multiplications = static_cast<double>(domain.size()) / 2 * options.log_size;
  const double peak = MultiplicationNs<Fr>(environment.kernels, environment.random).peak * 1e-9;
  report["share_of_product_peak"] = multiplications * peak / options.threads / median(seconds);
  report["peak_memory_mb"] = peak_memory_mb();
  print_answer(options.format, report, describe_report);
  return {};
}

// Multiplications in Fq per affine addition of a batch.
double multiplications_per_addition(const prover::curve::G1Affine& /*group*/) { return 6; }
double multiplications_per_addition(const prover::curve::G2Affine& /*group*/) { return 15; }

template <class Affine>
base::Status bench_msm_of(const Affine& generator, const BenchOptions& options,
                          const Environment& environment) {
  const std::size_t count = std::size_t{1} << options.log_size;
  const auto factors = random_elements<Fr>(count, environment.random);
  ZKP_TRY(const auto points, prover::curve::multiply_fixed_base(
                                 generator, factors, environment.kernels, environment.stop));
  std::vector<field::Uint256> scalars;
  for (std::size_t i = 0; i < count; ++i) {
    scalars.push_back(Fr::random(environment.random).to_standard());
  }
  base::Status status;
  tbb::task_arena arena(options.threads);
  const auto run = [&](std::size_t window_bits) {
    return measure(options.runs, [&] {
      arena.execute([&] {
        const auto sum = prover::curve::msm(points, scalars, environment.kernels,
                                            {.stop = environment.stop, .window_bits = window_bits});
        if (!sum.ok()) status = sum.error();
      });
    });
  };
  const auto seconds = run(0);
  const prover::curve::MsmPlan plan = prover::curve::plan_msm(scalars);
  Json report = heading("msm", options, environment);
  report["group"] = options.group;
  report["log_size"] = options.log_size;
  report["seconds"] = median(seconds);
  report["spread"] = spread(seconds);
  report["points_per_second"] = static_cast<double>(count) / median(seconds);
  report["window_bits"] = plan.window_bits;
  report["additions"] = plan.additions;
  const double peak = MultiplicationNs<Fq>(environment.kernels, environment.random).peak * 1e-9;
  report["share_of_product_peak"] = plan.additions * multiplications_per_addition(generator) *
                                    peak / options.threads / median(seconds);
  if (options.windows) {
    // Converts the model's costs to seconds, with the time of the chosen width.
    const double second = median(seconds) / plan.cost;
    for (std::size_t bits = plan.window_bits - std::min<std::size_t>(plan.window_bits - 2, 4);
         bits <= plan.window_bits + 4 && status.ok(); ++bits) {
      const auto planned = prover::curve::plan_msm(scalars, bits);
      report["windows"].push_back({{"bits", bits},
                                   {"predicted_seconds", planned.cost * second},
                                   {"seconds", median(run(bits))}});
    }
  }
  if (!status.ok()) return status;
  report["peak_memory_mb"] = peak_memory_mb();
  print_answer(options.format, report, describe_report);
  return {};
}

base::Status bench_msm(const BenchOptions& options, const Environment& environment) {
  return options.group == "g1" ? bench_msm_of(prover::curve::g1_generator(), options, environment)
                               : bench_msm_of(prover::curve::g2_generator(), options, environment);
}

base::Status bench_witness(const BenchOptions& options, const Environment& environment) {
  namespace witness = prover::witness;
  ZKP_TRY(const auto source, UserFile::open(options.input, Kind::json));
  ZKP_TRY_FILE(const auto inputs, options.input, witness::read_inputs_json(source.text()));
  ZKP_TRY(const auto wasm, UserFile::open(options.wasm, Kind::wasm));
  base::Status status;
  std::optional<witness::Program> program;
  const auto reading = measure(options.runs, [&] {
    auto read = witness::Program::read(wasm.bytes());
    if (!read.ok()) status = read.error();
    if (read.ok()) program = *std::move(read);
  });
  if (!status.ok()) return about_file(options.wasm, std::move(status).error());
  const auto calculate = [&] {
    return measure(options.runs, [&] {
      const auto values = witness::calculate(*program, inputs, {.stop = environment.stop});
      if (!values.ok()) status = values.error();
    });
  };
  const auto interpreted = calculate();
  if (!status.ok()) return about_file(options.wasm, std::move(status).error());
  Json report = heading("witness", options, environment);
  report["threads"] = 1;
  report["wires"] = program->witness_size();
  report["read_ms"] = 1e3 * median(reading);
  report["interpreted_ms"] = 1e3 * median(interpreted);
  const auto unrolling = measure(1, [&] {
    status = program->unroll(witness::signals_of(inputs), {.stop = environment.stop});
  });
  if (status.ok()) {
    (void)witness::calculate(*program, inputs, {});  // compares both
    report["unroll_ms"] = 1e3 * median(unrolling);
    report["unrolled_ms"] = 1e3 * median(calculate());
    report["is_used"] = program->unrolled().trust == witness::Program::Trust::confirmed;
  } else {
    report["not_unrolled"] = status.error().message;
  }
  report["peak_memory_mb"] = peak_memory_mb();
  print_answer(options.format, report, describe_report);
  return {};
}

void declare_common(CLI::App& command, BenchOptions& options) {
  command.add_option("--threads", options.threads, "Threads (default: all cores)")
      ->check(CLI::Range(1, 1024));
  command.add_option("--runs", options.runs, "Number of runs; prints the median (default 5)")
      ->check(CLI::Range(1, 1000));
  add_answer_format(command, options.format);
}

}  // namespace

void add_bench_commands(CLI::App& app, Chosen& chosen) {
  CLI::App* group = add_command_group(app, "bench", "Measure the prover on this machine");
  add_command<BenchOptions>(*group, chosen, "field", "Field multiplications on one thread",
                            declare_common, bench_field);
  add_command<BenchOptions>(
      *group, chosen, "ntt", "A forward NTT over Fr",
      [](CLI::App& command, BenchOptions& options) {
        declare_common(command, options);
        command.add_option("--log", options.log_size, "log2 of the size (default 16)")
            ->check(CLI::Range(1, 26));
      },
      bench_ntt);
  add_command<BenchOptions>(
      *group, chosen, "msm", "A multi-scalar multiplication with random scalars",
      [](CLI::App& command, BenchOptions& options) {
        declare_common(command, options);
        command.add_option("--log", options.log_size, "log2 of the number of points (default 16)")
            ->check(CLI::Range(1, 24));
        command.add_option("--group", options.group, "g1 or g2")
            ->check(CLI::IsMember({"g1", "g2"}));
        command.add_flag("--windows", options.windows,
                         "Also measure other window widths, and compare them with the cost model");
      },
      bench_msm);
  add_command<BenchOptions>(
      *group, chosen, "groth16",
      "A whole proof, for a key and a witness, a request, or a synthetic circuit",
      [](CLI::App& command, BenchOptions& options) {
        declare_common(command, options);
        CLI::Option* zkey = command.add_option("zkey", options.zkey, "Proving key (.zkey)");
        command.add_option("witness", options.witness, "Witness (.wtns)")->needs(zkey);
        command.add_option("--cache", options.cache, "Use this result of `zkp zkey prepare`")
            ->needs(zkey);
        command
            .add_option("--request", options.request,
                        "Prove the body of a POST /api/v1/proof (JSON) for a built-in circuit, "
                        "with a new key")
            ->check(CLI::ExistingFile)
            ->excludes(zkey);
        command
            .add_option("--constraints", options.constraints,
                        "Size of the synthetic circuit (default 65520)")
            ->check(CLI::Range(1, 1 << 26));
        command
            .add_option("--save", options.save,
                        "Keep the new key and its witness as SAVE.zkey and SAVE.wtns")
            ->excludes(zkey);
        command.add_option("--at-once", options.at_once, "Make several proofs at the same time")
            ->check(CLI::Range(1, 64));
        command.add_flag("--scaling", options.scaling,
                         "Also calculate how much faster a proof is on more cores, from the "
                         "lengths of its tasks");
      },
      bench_groth16);
  add_command<BenchOptions>(
      *group, chosen, "witness",
      "Read and run a witness program of circom, interpreted and unrolled",
      [](CLI::App& command, BenchOptions& options) {
        declare_common(command, options);
        command.add_option("wasm", options.wasm, "Witness program (.wasm)")->required();
        command.add_option("input", options.input, "Inputs (JSON)")->required();
      },
      bench_witness);
}

}  // namespace zkp::apps
