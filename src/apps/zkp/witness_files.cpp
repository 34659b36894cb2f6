#include "apps/zkp/witness_files.h"

#include <algorithm>

#include <fmt/format.h>

#include "apps/zkp/files.h"
#include "apps/zkp/witness_explanation.h"
#include "cli/output/report.h"
#include "cli/output/voice.h"
#include "prover/explain/fit.h"
#include "prover/formats/wtns.h"
#include "prover/witness/circom/name_hash.h"

namespace zkp::apps {
namespace {

namespace witness = prover::witness;

// The program has only the hashes of its inputs' names. If some have no value, this looks for the names.
base::Status refuse_missing_inputs(const witness::Image& program, const witness::Inputs& inputs,
                                   const WitnessFiles& files, const UserFile* sym) {
  constexpr std::ptrdiff_t kMaxNames = 50;
  std::size_t given = 0;
  for (const witness::Input& input : inputs) given += input.values.size();
  if (!program.inputs.are_known()) return {};
  const bool has_unknown = std::ranges::any_of(inputs, [&](const witness::Input& input) {
    return program.inputs.find(witness::hash_of_name(input.name)) == nullptr;
  });
  if (given >= program.input_count && !has_unknown) return {};
  const auto arranged = program.inputs.arrange(inputs);
  if (arranged.ok()) return {};

  std::optional<UserFile> found;
  if (const std::string path = sym_beside(files.wasm);
      sym == nullptr && base::File::open(path).ok()) {
    if (auto file = UserFile::open(path, Kind::sym)) sym = &found.emplace(*std::move(file));
  }
  const auto symbols = prover::formats::read_symbols(sym != nullptr ? sym->text() : "");
  if (!symbols.ok()) return {};
  const auto all = prover::explain::name_missing_inputs(*symbols, program, inputs);
  if (all.empty()) return {};
  const std::vector<std::string> names(all.begin(),
                                       all.begin() + std::min(std::ssize(all), kMaxNames));
  report("missing_inputs", names);
  base::Error error = arranged.error();
  error.message += fmt::format(". Missing: {}", fmt::join(names, ", "));
  if (names.size() < all.size())
    error.message += fmt::format(" and {} more", all.size() - names.size());
  return about_file(files.wasm, std::move(error));
}

}  // namespace

base::Result<prover::circuit::Witness> read_witness_file(const std::string& path) {
  ZKP_TRY(const auto file, UserFile::open(path, Kind::wtns));
  bool was_reduced = false;
  ZKP_TRY_FILE(auto values, path, prover::formats::read_wtns(file.bytes(), &was_reduced));
  if (was_reduced) {
    warn({path,
          "it has values that are not below r, like files of PySNARK. They are taken modulo r. "
          "PySNARK writes negative values wrongly, so add r to those in your program"});
  }
  return values;
}

base::Result<prover::witness::Inputs> read_input_file(const files::UserFile& file,
                                                      const std::string& path) {
  std::vector<base::ErrorDetail> warnings;
  ZKP_TRY_FILE(auto inputs, path, witness::read_inputs_json(file.text(), &warnings));
  for (const base::ErrorDetail& warning : warnings) warn(warning);
  return inputs;
}

base::Result<ProgramAndInputs> read_witness_files(const WitnessFiles& files, const UserFile* sym) {
  ZKP_TRY(const auto input, UserFile::open_json(files.input, base::Subject::inputs));
  ZKP_TRY(auto inputs, read_input_file(input, files.input));
  ZKP_TRY(const auto wasm, UserFile::open(files.wasm, Kind::wasm));
  ZKP_TRY_FILE(auto program, files.wasm, prover::engine::Program::read(wasm.bytes(), {}));
  ZKP_CHECK(refuse_missing_inputs(program.code().image(), inputs, files, sym));
  return ProgramAndInputs{std::move(program), std::move(inputs)};
}

prover::engine::Options engine_options(const Environment& environment) {
  return {.kernels = environment.kernels,
          .random = environment.random,
          .stop = environment.stop,
          .log = say_log};
}

base::Result<prover::circuit::Witness> calculate_witness(const WitnessFiles& files,
                                                         const Environment& environment) {
  ZKP_TRY(const auto read, read_witness_files(files));
  ZKP_TRY_FILE(
      auto values, files.wasm,
      prover::engine::calculate_witness(read.program, read.inputs, engine_options(environment)));
  return values;
}

}  // namespace zkp::apps
