#pragma once

#include "apps/zkp/shared/named_signals.h"
#include "apps/zkp/shared/witness_files.h"
#include "project/circuit_tests.h"
#include "project/manifest.h"

namespace zkp::apps {

// Runs the tests of one compiled circuit. They need no key, because a witness has a proof exactly if
// it satisfies the constraints.
class TestRunner {
 public:
  // REQUIRES: the arguments outlive the result.
  static base::Result<TestRunner> open(const project::ProjectCircuit& circuit,
                                       const cli::Environment& environment);

  // Returns whether the test needs the circuit without optimization. circom may have removed a signal
  // that it names, or an input that a forger must keep. And --O2 hides forgeries from the search.
  [[nodiscard]] bool needs_all_signals(const project::CircuitTest& test) const;
  // Returns why the test has failed, or an empty text. Fails only with cancelled.
  [[nodiscard]] base::Result<std::string> run(const project::CircuitTest& test) const;

 private:
  TestRunner(const project::ProjectCircuit& circuit, const cli::Environment& environment,
             UserFile wasm, std::unique_ptr<const prover::engine::WitnessProgram> program,
             std::unique_ptr<const tools::Constraints> constraints, NamedSignals signals,
             bool has_all_inputs)
      : circuit_(circuit),
        environment_(environment),
        wasm_(std::move(wasm)),
        program_(std::move(program)),
        constraints_(std::move(constraints)),
        signals_(std::move(signals)),
        has_all_inputs_(has_all_inputs) {}

  // These fail if the test itself is wrong, for example if it names an unknown signal.
  base::Result<std::string> judge(const project::CircuitTest& test) const;
  base::Result<std::string> judge_failure(const project::CircuitTest& test,
                                          const prover::circom::Inputs& inputs) const;
  base::Result<std::string> compare_values(const project::CircuitTest& test,
                                           const prover::circom::Witness& witness) const;
  base::Result<std::string> try_forgery(const project::CircuitTest& test,
                                        const prover::circom::Witness& honest) const;

  const project::ProjectCircuit& circuit_;
  const cli::Environment& environment_;
  UserFile wasm_;
  std::unique_ptr<const prover::engine::WitnessProgram> program_;
  std::unique_ptr<const tools::Constraints> constraints_;
  NamedSignals signals_;
  bool has_all_inputs_;
};

}  // namespace zkp::apps
