#pragma once

#include "prover/circom/witness/graphs/graph_builder.h"

// Witness graphs, which some projects ship in place of a .wasm. A graph is a witness program that
// another tool has unrolled, and it has lost the circuit's assertions. We read two formats: that of
// circom-witnesscalc, and that of circom-witness-rs up to 0.3. Graphs are not trusted.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// A graph that is ready to run. It is immutable and thread-safe.
class GraphFile {
 public:
  // Returns whether the file begins like a graph.
  static bool recognizes(base::ByteView file);
  // Fails with invalid_argument if the file is malformed or for another field, and with too_large
  // if it exceeds the limits. REQUIRES: recognizes(file) is true.
  static base::Result<GraphFile> read(base::ByteView file, const Limits& limits = {});

  // These two are for a place that only this user can write. restore() returns nothing for the
  // graph of another field, or of another format of steps.
  [[nodiscard]] base::Bytes store() const;
  static std::optional<GraphFile> restore(base::ByteView stored);

  [[nodiscard]] const DeclaredInputs& inputs() const { return graph_.inputs; }
  [[nodiscard]] const Steps& steps() const { return graph_.steps; }

  // Calculates a witness, which violates the constraints if the circuit rejects these inputs. Fails
  // with invalid_argument if their names or sizes are wrong. See run() for the options.
  [[nodiscard]] base::Result<Witness> calculate(const Inputs& inputs, bool is_uniform,
                                                const math::Kernels* kernels = nullptr) const;

 private:
  explicit GraphFile(CompiledGraph graph) : graph_(std::move(graph)) {}

  CompiledGraph graph_;
};

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
