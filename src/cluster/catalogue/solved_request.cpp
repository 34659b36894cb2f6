#include "cluster/catalogue/solved_request.h"

#include "base/json/json_text.h"
#include "cluster/catalogue/inputs_json.h"
#include "prover/circom/formats/r1cs.h"

namespace zkp::cluster::catalogue {

base::Result<SolvedRequest> solve_request(std::string_view json) {
  ZKP_TRY(const auto request, base::parse_json(json));
  ZKP_TRY(const auto inputs, read_inputs(request));
  ZKP_TRY(const auto shape, shape_of(request.value("circuit_type", ""), inputs));
  ZKP_TRY(auto witness, solve(shape, inputs));
  ZKP_TRY(const auto system, build(shape));
  return SolvedRequest{prover::circom::write_r1cs(system), std::move(witness)};
}

}  // namespace zkp::cluster::catalogue
