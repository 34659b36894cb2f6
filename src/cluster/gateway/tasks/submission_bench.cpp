#include <benchmark/benchmark.h>
#include <fmt/format.h>

#include "base/os/system_random.h"
#include "cluster/catalogue/catalogue.h"
#include "cluster/gateway/tasks/proof_request.h"
#include "cluster/input_seal/test_keys.h"
#include "cluster/proofs/checking/circom_checker.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/setup.h"

// Measures a gateway's work for a submission. `parse` is all of parse_proof_request(), `expect` is
// the part of it that calculates the expected signals, and `encrypt` follows it.
namespace zkp::cluster::gateway {
namespace {

const proofs::Checker& checker() {
  static base::SystemRandom random;
  static const proofs::CircomChecker checker(
      {.kernels = prover::math::portable_kernels(), .random = random});
  return checker;
}

// Returns a registered circuit with one public signal and the input a.
store::Circuit registered_circuit() {
  base::SystemRandom random;
  const auto system = catalogue::build({"test", {1}}).value();
  const auto key = prover::systems::groth16::setup(
      system, {.kernels = prover::math::portable_kernels(), .random = random});
  store::Circuit circuit;
  circuit.id = "default:vote@1";
  circuit.verification_key_json =
      prover::systems::groth16::write_verification_key_json(key.value().verifying);
  circuit.inputs = {{0xaf63dc4c8601ec8c, 1, "a", {}, 1}};
  return circuit;
}

struct Submission {
  std::string body;
  store::Circuit circuit = {};  // Only a registered circuit has a record.

  [[nodiscard]] base::Result<ProofRequest> parse() const {
    return parse_proof_request(
        body, {checker(), [this](const std::string&) { return base::Result(circuit); }});
  }
};

Submission tree(int leaf_count) {
  std::string leaves = "1";
  for (int leaf = 2; leaf <= leaf_count; ++leaf) leaves += fmt::format(",{}", leaf);
  return {fmt::format(R"({{"circuit_type": "merkle_tree", "private_inputs": [{}]}})", leaves)};
}

void parse(benchmark::State& state, const Submission& submission) {
  for (auto _ : state) benchmark::DoNotOptimize(submission.parse().value());
}

void expect(benchmark::State& state, const Submission& submission) {
  const ProofRequest request = submission.parse().value();
  const proofs::RegisteredKey key{submission.circuit.verification_key_json,
                                  submission.circuit.inputs};
  for (auto _ : state) {
    benchmark::DoNotOptimize(
        checker().expected_signals(request.statement, request.inputs.reveal(), key).value());
  }
}

void encrypt(benchmark::State& state, const Submission& submission) {
  const ProofRequest request = submission.parse().value();
  const InputSeal seal = test_input_keys().seal();
  base::SystemRandom random;
  const InputOwner owner{task::TaskId::make(base::from_unix_ms(1), random),
                         statement::kDefaultProject, request.statement.circuit};
  for (auto _ : state) {
    benchmark::DoNotOptimize(seal.encrypt(owner, request.inputs.reveal(), random).value());
  }
}

void add(const std::string& name, const Submission& submission) {
  for (const auto& [part, run] :
       {std::pair{"parse", &parse}, std::pair{"expect", &expect}, std::pair{"encrypt", &encrypt}}) {
    benchmark::RegisterBenchmark((name + "/" + part).c_str(), run, submission)
        ->Unit(benchmark::kMicrosecond);
  }
}

}  // namespace
}  // namespace zkp::cluster::gateway

int main(int argc, char** argv) {
  using namespace zkp::cluster::gateway;  // NOLINT: the entry point stands outside of it
  add("addition", {R"({"circuit_type": "addition", "inputs": {"a": 3, "b": 4}})"});
  for (const int leaves : {4, 64, 1024}) add(fmt::format("merkle_tree/{}", leaves), tree(leaves));
  add("registered", {R"({"circuit_type": "vote", "inputs": {"a": 3}})", registered_circuit()});
  benchmark::Initialize(&argc, argv);
  benchmark::RunSpecifiedBenchmarks();
}
