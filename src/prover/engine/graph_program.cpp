#include "prover/engine/graph_program.h"

#include "prover/circom/witness/graphs/graph_file.h"
#include "prover/math/parallel/threads.h"

namespace zkp::prover::engine::inline ZKP_CURVE {
namespace {

using circom::witness::GraphFile;

class GraphProgram final : public WitnessProgram {
 public:
  GraphProgram(const Curve& curve, GraphFile graph, const circom::Digest& digest)
      : curve_(curve), graph_(std::move(graph)), digest_(digest) {}

  [[nodiscard]] const Curve& curve() const override { return curve_; }
  [[nodiscard]] const circom::Digest& digest() const override { return digest_; }
  [[nodiscard]] std::uint32_t wire_count() const override { return graph_.steps().witness_size; }
  [[nodiscard]] statement::InputSignals input_signals() const override {
    return graph_.inputs().signals();
  }
  [[nodiscard]] std::uint64_t memory_bytes() const override {
    return graph_.steps().memory_bytes();
  }
  [[nodiscard]] Mode mode() const override { return Mode::graph; }

  base::Result<circom::Witness> calculate(const circom::Inputs& inputs,
                                          const circom::CalculateOptions& options) const override {
    if (options.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "cancelled"};
    auto witness = graph_.calculate(inputs, options.is_uniform, options.kernels);
    if (witness.ok()) return witness;
    return witness.error().with(base::Reason::wrong_input, base::Subject::inputs);
  }
  base::Result<circom::Witness> interpret(const circom::Inputs& inputs,
                                          const circom::CalculateOptions& options) const override {
    return calculate(inputs, options);
  }
  void refute() const override {}

  base::Status make_uniform(const std::stop_token& /*stop*/) const override { return {}; }
  [[nodiscard]] std::shared_ptr<const WireRanges> ranges() const override {
    return graph_.steps().ranges;
  }

  // The caches of keys do not hold the steps of a graph.
  [[nodiscard]] bool inputs_are_wires() const override { return false; }
  [[nodiscard]] base::Bytes export_steps(std::uint64_t /*memory_bytes*/,
                                         const std::stop_token& /*stop*/) const override {
    return {};
  }
  bool import_steps(base::ByteView /*steps*/) const override { return false; }
  [[nodiscard]] base::Bytes export_own_steps() const override { return graph_.store(); }

 private:
  const Curve& curve_;
  const GraphFile graph_;
  const circom::Digest digest_;
};

}  // namespace

base::Result<std::unique_ptr<const WitnessProgram>> read_graph_program(
    const Curve& curve, base::ByteView file, const WitnessProgram::Options& options) {
  std::optional<GraphFile> graph = GraphFile::restore(options.steps_of_graph);
  if (!graph) {
    ZKP_TRY(graph, GraphFile::read(file, options.limits));
  }
  const circom::Digest digest =
      math::parallel::run_on(1, [file] { return circom::digest_of(file); });
  return {std::make_unique<GraphProgram>(curve, *std::move(graph), digest)};
}

}  // namespace zkp::prover::engine::inline ZKP_CURVE
