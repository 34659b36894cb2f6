#include "apps/zkp/witness_files.h"

#include "apps/zkp/files.h"
#include "cli/output/voice.h"
#include "prover/formats/wtns.h"

namespace zkp::apps {
namespace {

namespace witness = prover::witness;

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

base::Result<ProgramAndInputs> read_witness_files(const WitnessFiles& files) {
  ZKP_TRY(const auto input, UserFile::open_json(files.input, base::Subject::inputs));
  ZKP_TRY(auto inputs, read_input_file(input, files.input));
  ZKP_TRY(const auto wasm, UserFile::open(files.wasm, Kind::wasm));
  ZKP_TRY_FILE(auto program, files.wasm, prover::engine::Program::read(wasm.bytes(), {}));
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
