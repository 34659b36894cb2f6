// The key and the witness for a benchmark of a built-in circuit. Only the first curve has those.
#include "base/json/json_text.h"
#include "prover/circuit/catalogue/inputs_json.h"
#include "prover/systems/groth16/ceremony/new_key.h"
#include "prover/systems/groth16/setup.h"
#include "prover/tools/benchmarks.h"

namespace zkp::prover {

base::Result<Benchmarks::Example> example_of_request(std::string_view request_json,
                                                     const Job& job) {
  ZKP_TRY(const auto request, base::parse_json(request_json));
  ZKP_TRY(const auto inputs, circuit::read_inputs(request));
  ZKP_TRY(const auto shape, circuit::shape_of(request.value("circuit_type", ""), inputs));
  ZKP_TRY(auto witness, circuit::solve(shape, inputs));
  ZKP_TRY(const auto system, circuit::build(shape));
  ZKP_TRY(const auto key, groth16::setup(system, job));
  return Benchmarks::Example{groth16::write_zkey(key), std::move(witness)};
}

}  // namespace zkp::prover
