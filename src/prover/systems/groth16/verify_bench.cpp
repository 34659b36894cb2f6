// Times the verification of proofs with a loaded key, as a server does it.
#include <benchmark/benchmark.h>

#include "base/os/system_random.h"
#include "prover/systems/groth16/prove.h"
#include "prover/systems/groth16/synthetic.h"
#include "prover/systems/groth16/test_circuits.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::prover::systems::groth16 {
namespace {

// The argument is the number of proofs that are verified together.
void bench_verify(benchmark::State& state) {
  base::SystemRandom random;
  const Job job{.kernels = kernels(), .random = random};
  const SyntheticCircuit circuit = synthetic_circuit(1000, 1);
  const ProvingKey key = setup(circuit.system, job).value();
  const auto signals = public_signals_of(key, circuit.witness).value();
  const Proof proof = prove_at_once(key, circuit.witness, job).value();
  const PrecomputedVerifyingKey loaded(key.verifying);
  const std::vector<ProofWithSignals> batch(static_cast<std::size_t>(state.range(0)),
                                            {signals, &proof});
  for (auto _ : state) {
    if (batch.size() == 1) {
      benchmark::DoNotOptimize(verify(loaded, signals, proof));
    } else {
      benchmark::DoNotOptimize(verify_batch(loaded, batch, random, job.kernels));
    }
  }
}
BENCHMARK(bench_verify)->Arg(1)->Arg(8)->Arg(64)->Arg(256)->Unit(benchmark::kMicrosecond);

}  // namespace
}  // namespace zkp::prover::systems::groth16

BENCHMARK_MAIN();
