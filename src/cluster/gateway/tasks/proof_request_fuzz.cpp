#include <string>

#include "base/bytes.h"
#include "base/json/json_text.h"
#include "base/os/system_random.h"
#include "cluster/catalogue/catalogue.h"
#include "cluster/gateway/tasks/proof_request.h"
#include "cluster/proofs/checking/circom_checker.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/setup.h"

// Checks that the parser returns an error, or a request whose inputs can be parsed again.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp;
  static base::SystemRandom random;
  static const cluster::proofs::CircomChecker checker(
      {.kernels = prover::math::portable_kernels(), .random = random});
  static const std::string key = [] {
    const auto system = cluster::catalogue::build({"test", {1}}).value();
    return prover::systems::groth16::write_verification_key_json(
        prover::systems::groth16::setup(
            system, {.kernels = prover::math::portable_kernels(), .random = random})
            .value()
            .verifying);
  }();
  const auto any_name = [](const std::string& name) {
    cluster::store::Circuit circuit;
    circuit.verification_key_json = key;
    circuit.id = statement::RegisteredCircuit{{statement::kDefaultProject, name}, 1};
    // The hashes of the names "a" and "b".
    circuit.inputs = {{0xaf63dc4c8601ec8c, 2, "", {}}, {0xaf63df4c8601f1a5, 1, "", {}}};
    return base::Result(circuit);
  };
  const auto request =
      cluster::gateway::parse_proof_request(base::as_text({data, size}), {checker, any_name});
  if (!request.ok()) return 0;
  const statement::CircuitId& circuit = request->statement.circuit;
  if (circuit.registered() != nullptr) {
    const auto& named = request->named_inputs;
    ZKP_ASSERT(named.size() == 2 && !has_unknown_names(named));
    const auto again =
        checker.check_inputs(request->inputs.reveal(), named, statement::kGroth16, {});
    ZKP_ASSERT(again.ok() && again->signals == named && again->digest == request->values.inputs);
    return 0;
  }
  const auto body = base::parse_json(base::as_text(request->inputs.reveal()));
  ZKP_ASSERT(body.ok());
  const auto again = checker.read_request(circuit.name().name, *body);
  ZKP_ASSERT(again.ok() && statement::CircuitId(again->circuit) == circuit);
  return 0;
}
