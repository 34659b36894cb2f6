#include "apps/zkp/witness_files.h"

#include <fmt/format.h>

#include "apps/zkp/files.h"
#include "prover/witness/program.h"

namespace zkp::apps {
namespace {

namespace witness = prover::witness;

}  // namespace

base::Result<prover::witness::Inputs> read_input_file(const files::UserFile& file,
                                                      const std::string& path) {
  std::vector<base::ErrorDetail> warnings;
  ZKP_TRY_FILE(auto inputs, path, witness::read_inputs_json(file.text(), &warnings));
  for (const base::ErrorDetail& warning : warnings) warn(warning);
  return inputs;
}

base::Result<prover::circuit::Witness> calculate_witness(const WitnessFiles& files,
                                                         const Environment& environment) {
  ZKP_TRY(const auto input, UserFile::open(files.input, Kind::json));
  ZKP_TRY(const auto inputs, read_input_file(input, files.input));
  ZKP_TRY(const auto wasm, UserFile::open(files.wasm, Kind::wasm));
  ZKP_TRY_FILE(const auto program, files.wasm, witness::Program::read(wasm.bytes()));
  ZKP_TRY_FILE(auto values, files.wasm,
               witness::calculate(program, inputs, {.stop = environment.stop, .log = [](auto line) {
                                                      fmt::print(stderr, "{}\n", line);
                                                    }}));
  return values;
}

}  // namespace zkp::apps
