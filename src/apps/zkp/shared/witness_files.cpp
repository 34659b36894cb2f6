#include "apps/zkp/shared/witness_files.h"

#include <algorithm>

#include <fmt/format.h>

#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/witness_sources.h"
#include "prover/engine/one_shot/kept_steps.h"

namespace zkp::apps {
namespace {

// Fails if inputs are missing and the symbols have their names, since a program has only the hashes
// of names. Other errors in the inputs are left to the calculation.
base::Status refuse_missing_inputs(const prover::engine::WitnessProgram& program,
                                   const prover::circom::Inputs& inputs, const WitnessFiles& files,
                                   const UserFile* sym) {
  constexpr std::ptrdiff_t kMaxNames = 50;
  const tools::WitnessTools& tools = tools_of(program.curve()).witnesses();
  const base::Status checked = tools.check_inputs(program, inputs);
  if (checked.ok()) return {};

  std::optional<UserFile> found;
  if (const std::string path = find_sym_file(files.wasm);
      sym == nullptr && base::File::open(path).ok()) {
    if (auto file = UserFile::open(path, Kind::sym)) sym = &found.emplace(*std::move(file));
  }
  const auto symbols = prover::circom::read_symbols(sym != nullptr ? sym->text() : "");
  if (!symbols.ok()) return {};
  const auto all = tools.name_missing_inputs(program, inputs, *symbols);
  if (all.empty()) return {};
  const std::vector<std::string> names(all.begin(),
                                       all.begin() + std::min(std::ssize(all), kMaxNames));
  cli::report("missing_inputs", names);
  base::Error error = checked.error();
  error.message += fmt::format(". Missing: {}", fmt::join(names, ", "));
  if (names.size() < all.size())
    error.message += fmt::format(" and {} more", all.size() - names.size());
  return files.add_culprit(std::move(error));
}

}  // namespace

base::Result<std::unique_ptr<const prover::engine::WitnessProgram>> read_program(
    const UserFile& wasm) {
  ZKP_TRY(const auto cache, prover::engine::UserCache::open());
  return prover::engine::read_program_once(wasm.bytes(), {}, cache);
}

void add_reduce_inputs_option(CLI::App& command, bool& reduce_inputs) {
  command
      .add_flag("--reduce-inputs", reduce_inputs,
                "Take an input with a magnitude of r or more modulo r, instead of refusing it")
      ->envname("ZKP_REDUCE_INPUTS");
}

base::Error WitnessFiles::add_culprit(base::Error error) const {
  const bool is_about_input = error.reason == base::Reason::wrong_input;
  return about_file(!is_about_input ? wasm
                    : input == "-"  ? "standard input"
                                    : input,
                    std::move(error));
}

base::Result<prover::circom::Witness> read_witness_file(const prover::engine::Curve& curve,
                                                        UserFile& file, const std::string& path,
                                                        std::size_t public_count) {
  ZKP_TRY_FILE(auto values, path, curve.read_witness(file.bytes(), public_count));
  file.close();
  return values;
}

base::Result<prover::circom::Inputs> read_input_file(const prover::engine::Curve& curve,
                                                     const UserFile& file, const std::string& path,
                                                     bool reduce_inputs) {
  std::vector<base::ErrorDetail> warnings;
  ZKP_TRY_FILE(auto inputs, path,
               curve.read_inputs(file.text(), {.reduce = reduce_inputs, .warnings = &warnings}));
  for (const base::ErrorDetail& warning : warnings) cli::warn(warning);
  return inputs;
}

base::Result<ProgramAndInputs> read_witness_files(const WitnessFiles& files, const UserFile* sym) {
  ZKP_TRY(const auto input, UserFile::open_json(files.input, base::Subject::inputs));
  // The inputs are read for the program's curve, but their errors come before the program's.
  auto wasm = UserFile::open(files.wasm, Kind::wasm);
  auto program = wasm.ok() ? about_file(files.wasm, read_program(*wasm)) : wasm.error();
  const prover::engine::Curve& curve =
      program.ok() ? (*program)->curve() : prover::engine::default_curve();
  ZKP_TRY(auto inputs, read_input_file(curve, input, files.input, files.reduce_inputs));
  if (!program.ok()) return program.error();
  ZKP_CHECK(refuse_missing_inputs(**program, inputs, files, sym));
  return ProgramAndInputs{*std::move(wasm), *std::move(program), std::move(inputs)};
}

prover::Job logging_job(const cli::Environment& environment) {
  return {.kernels = environment.kernels,
          .random = environment.random,
          .stop = environment.stop,
          .log = cli::say_log};
}

base::Error with_advice_to_debug(base::Error error, prover::engine::WitnessProgram::Mode mode) {
  const bool has_failed =
      error.reason == base::Reason::unsatisfied || error.reason == base::Reason::program_failed;
  if (has_failed && mode != prover::engine::WitnessProgram::Mode::graph) {
    error.details.push_back({"", "`zkp wtns debug` with the same program and inputs explains why"});
  }
  return error;
}

base::Result<prover::circom::Witness> calculate_witness(const ProgramAndInputs& read,
                                                        const WitnessFiles& files,
                                                        const cli::Environment& environment,
                                                        prover::Timing timing) {
  prover::Job job = logging_job(environment);
  job.timing = timing;
  auto witness = prover::engine::calculate_witness(*read.program, read.inputs, job);
  if (witness.ok()) return witness;
  return files.add_culprit(std::move(witness).error());
}

}  // namespace zkp::apps
