// The benchmarks of fields, NTTs, MSMs and witness programs.
#include <algorithm>
#include <optional>

#include <tbb/task_arena.h>

#include "prover/circom/witness/graphs/graph_file.h"
#include "prover/circom/witness/program.h"
#include "prover/math/msm/msm.h"
#include "prover/math/ntt/domain.h"
#include "prover/tools/bench/measure.h"
#include "prover/tools/bench/this_curve_benchmarks.h"

namespace zkp::prover::tools::inline ZKP_CURVE {
namespace {

using Options = Benchmarks::Options;
using Report = Benchmarks::Report;
using math::Fq;
using math::Fr;

template <class Field>
std::vector<Field> random_elements(std::size_t count, base::Random& random) {
  std::vector<Field> elements(count);
  for (Field& element : elements) element = Field::random(random);
  return elements;
}

// The nanoseconds for one field multiplication: with arrays in the L1 cache, and at the peak rate,
// with values in registers.
template <class Field>
struct MultiplicationNs {
  double arrays, peak;

  MultiplicationNs(const math::Kernels& kernels, base::Random& random) {
    constexpr std::size_t kBatch = 256, kRepeats = 2000;
    std::vector<Field> a = random_elements<Field>(kBatch, random);
    const std::vector<Field> b = random_elements<Field>(kBatch, random);
    const auto& table = math::kernels_for<Field>(kernels);
    const double ns = 1e9 / (kBatch * kRepeats);
    const auto multiply_arrays = [&] {
      for (std::size_t i = 0; i < kRepeats; ++i) {
        table.multiply(a.data(), a.data(), b.data(), kBatch);
      }
    };
    const auto multiply_in_registers = [&] {
      table.multiply_repeatedly(a.data(), a.data(), b.data(), kRepeats, kBatch);
    };
    arrays = ns * measure(7, multiply_arrays).seconds;
    peak = ns * measure(7, multiply_in_registers).seconds;
  }
};

// Returns the number of multiplications in Fq that one affine addition in a batch takes.
double multiplications_per_addition(const math::G1Affine& /*group*/) { return 6; }
double multiplications_per_addition(const math::G2Affine& /*group*/) { return 15; }

// Returns how many bits of a scalar one window takes, rounded.
std::size_t bits_of(math::DigitChoice digits) {
  const std::size_t count = digits.eisenstein_windows;
  return count == 0 ? digits.window_bits : (Fr::kBits + count / 2) / count;
}

// Returns the choices of the same kind with up to four bits or windows more or less.
std::vector<math::DigitChoice> choices_around(math::DigitChoice chosen) {
  using Digits = math::EisensteinDigits;
  const std::size_t bits = chosen.window_bits, count = chosen.eisenstein_windows;
  std::vector<math::DigitChoice> choices;
  for (std::size_t i = 0; i <= 8; ++i) {
    if (bits + i >= 6 && count == 0) choices.push_back({.window_bits = bits + i - 4});
    if (count + 4 >= Digits::kMinWindows + i && count + 4 <= Digits::kMaxWindows + i)
      choices.push_back({.eisenstein_windows = count + 4 - i});
  }
  return choices;
}

template <class Affine>
base::Result<Report> measure_msm(const Affine& generator, const Options& options, const Job& job) {
  const std::size_t count = std::size_t{1} << options.log_size;
  const auto factors = random_elements<Fr>(count, job.random);
  ZKP_TRY(const auto points, math::multiply_fixed_base(generator, factors, job.kernels, job.stop));
  std::vector<math::Uint256> scalars;
  for (std::size_t i = 0; i < count; ++i) {
    scalars.push_back(Fr::random(job.random).to_standard());
  }
  base::Status status;
  tbb::task_arena arena(options.threads);
  const auto run = [&](math::DigitChoice digits) {
    return measure(options.runs, [&] {
      arena.execute([&] {
        const auto sum =
            math::msm(points, scalars, job.kernels, {.stop = job.stop, .digits = digits});
        if (!sum.ok()) status = sum.error();
      });
    });
  };
  const Measurement timing = run({});
  const math::MsmPlan plan = math::plan_msm<Affine>(scalars);
  Report report;
  report["group"] = options.group;
  report["log_size"] = options.log_size;
  report["seconds"] = timing.seconds;
  report["spread"] = timing.spread;
  report["points_per_second"] = static_cast<double>(count) / timing.seconds;
  report["window_bits"] = bits_of(plan.digits);
  report["additions"] = plan.additions;
  const double peak = MultiplicationNs<Fq>(job.kernels, job.random).peak * 1e-9;
  report["share_of_product_peak"] = plan.additions * multiplications_per_addition(generator) *
                                    peak / options.threads / timing.seconds;
  if (options.windows) {
    // The seconds per unit of the planner's cost, calibrated with the chosen window width.
    const double second = timing.seconds / plan.cost;
    for (const math::DigitChoice digits : choices_around(plan.digits)) {
      if (!status.ok()) break;
      report["windows"].push_back(
          {{"bits", bits_of(digits)},
           {"predicted_seconds", math::plan_msm<Affine>(scalars, digits).cost * second},
           {"seconds", run(digits).seconds}});
    }
  }
  if (!status.ok()) return status.error();
  report["peak_memory_mb"] = peak_memory_mb();
  return report;
}

base::Result<Report> measure_graph(base::ByteView file, const circom::Inputs& inputs,
                                   const Options& options, const Job& job) {
  ZKP_TRY(const auto graph, circom::witness::GraphFile::read(file));
  ZKP_CHECK(about(base::Subject::inputs, graph.calculate(inputs, false)));
  Report report;
  report["threads"] = 1;
  report["wires"] = graph.steps().witness_size;
  report["read_ms"] =
      1e3 * measure(options.runs, [&] { (void)circom::witness::GraphFile::read(file); }).seconds;
  report["unrolled_ms"] = 1e3 * measure(options.runs, [&] {
                                  (void)graph.calculate(inputs, false, &job.kernels);
                                }).seconds;
  report["peak_memory_mb"] = peak_memory_mb();
  return report;
}

}  // namespace

Report ThisCurveBenchmarks::field(const Job& job) const {
  Report report;
  report["threads"] = 1;
  const MultiplicationNs<Fr> fr(job.kernels, job.random);
  const MultiplicationNs<Fq> fq(job.kernels, job.random);
  const MultiplicationNs<Fq> portable(math::portable_kernels(), job.random);
  report["fr_product_ns"] = fr.arrays;
  report["fq_product_ns"] = fq.arrays;
  report["fr_product_peak_ns"] = fr.peak;
  report["fq_product_peak_ns"] = fq.peak;
  report["portable_fq_product_ns"] = portable.arrays;
  report["faster_than_portable"] = portable.arrays / fq.arrays;
  return report;
}

base::Result<Report> ThisCurveBenchmarks::ntt(const Options& options, const Job& job) const {
  const math::Domain domain(static_cast<std::size_t>(options.log_size), job.kernels);
  std::vector<Fr> values = random_elements<Fr>(domain.size(), job.random);
  base::Status status;
  tbb::task_arena arena(options.threads);
  const Measurement timing = measure(
      options.runs, [&] { arena.execute([&] { status = domain.forward(values, job.stop); }); });
  if (!status.ok()) return status.error();
  Report report;
  report["log_size"] = options.log_size;
  report["seconds"] = timing.seconds;
  report["spread"] = timing.spread;
  const double multiplications = static_cast<double>(domain.size()) / 2 * options.log_size;
  const double peak = MultiplicationNs<Fr>(job.kernels, job.random).peak * 1e-9;
  report["share_of_product_peak"] = multiplications * peak / options.threads / timing.seconds;
  report["peak_memory_mb"] = peak_memory_mb();
  return report;
}

base::Result<Report> ThisCurveBenchmarks::msm(const Options& options, const Job& job) const {
  return options.group == "g1" ? measure_msm(math::g1_generator(), options, job)
                               : measure_msm(math::g2_generator(), options, job);
}

base::Result<Report> ThisCurveBenchmarks::witness(base::ByteView wasm, const circom::Inputs& inputs,
                                                  const Options& options, const Job& job) const {
  if (circom::witness::GraphFile::recognizes(wasm))
    return measure_graph(wasm, inputs, options, job);
  base::Status status;
  std::optional<circom::witness::Program> program;
  const auto reading = measure(options.runs, [&] {
    auto read = circom::witness::Program::read(wasm);
    if (!read.ok()) status = read.error();
    if (read.ok()) program = *std::move(read);
  });
  if (!status.ok()) return status.error();
  const auto calculate = [&] {
    return measure(options.runs, [&] {
      const auto values =
          circom::witness::calculate(*program, inputs, {.stop = job.stop, .kernels = &job.kernels});
      if (!values.ok()) status = values.error();
    });
  };
  const auto interpreted = calculate();
  if (!status.ok()) return status.error();
  Report report;
  report["threads"] = 1;
  report["wires"] = program->witness_size();
  report["read_ms"] = 1e3 * reading.seconds;
  report["interpreted_ms"] = 1e3 * interpreted.seconds;
  const auto unrolling = measure(1, [&] {
    status = program->unroll(circom::witness::signals_of(inputs), {.stop = job.stop});
  });
  if (status.ok()) {
    // The first run compares the steps with the interpreter.
    (void)circom::witness::calculate(*program, inputs, {});
    report["unroll_ms"] = 1e3 * unrolling.seconds;
    report["unrolled_ms"] = 1e3 * calculate().seconds;
    report["is_used"] = program->unrolled().trust == circom::witness::Program::Trust::confirmed;
  } else {
    report["not_unrolled"] = status.error().message;
  }
  report["peak_memory_mb"] = peak_memory_mb();
  return report;
}

}  // namespace zkp::prover::tools::inline ZKP_CURVE
