#pragma once

#include <memory>

#include "prover/circom/witness/program.h"
#include "prover/engine/witness_program.h"

namespace zkp::prover::engine::inline ZKP_CURVE {

// Runs circom's witness program. Once it is used, it is unrolled in the background, which turns it
// into steps without loops. Copies share all state.
class CircomProgram final : public WitnessProgram {
 public:
  // Reads a .wasm. Fails like circom::witness::Program::read().
  // REQUIRES: `curve` is the one that this folder is compiled for.
  static base::Result<CircomProgram> read(const Curve& curve, base::ByteView wasm,
                                          const Options& options);
  // Returns null for a graph. REQUIRES: The program has this curve.
  static const CircomProgram* of(const WitnessProgram& program) {
    // WebAssembly has no dynamic_cast.
    return program.mode() == Mode::graph ? nullptr : static_cast<const CircomProgram*>(&program);
  }

  [[nodiscard]] const circom::witness::Program& code() const;
  // Unrolls the program on this thread, unless it has its own steps or has had wrong ones. Fails like
  // circom::witness::Program::unroll(), and with too_large if that needs more than `memory_bytes`.
  base::Status unroll(std::uint64_t memory_bytes, const std::stop_token& stop) const;

  [[nodiscard]] const Curve& curve() const override;
  [[nodiscard]] const circom::Digest& digest() const override;
  [[nodiscard]] std::uint32_t wire_count() const override { return code().witness_size(); }
  [[nodiscard]] statement::InputSignals input_signals() const override {
    return code().image().inputs.signals();
  }
  [[nodiscard]] std::uint64_t memory_bytes() const override { return code().memory_bytes(); }
  [[nodiscard]] Mode mode() const override;
  base::Result<circom::Witness> calculate(const circom::Inputs& inputs,
                                          const circom::CalculateOptions& options) const override;
  base::Result<circom::Witness> interpret(const circom::Inputs& inputs,
                                          const circom::CalculateOptions& options) const override;
  void refute() const override { code().refute(); }
  base::Status make_uniform(const std::stop_token& stop) const override;
  [[nodiscard]] std::shared_ptr<const WireRanges> ranges() const override;
  [[nodiscard]] bool inputs_are_wires() const override { return code().image().inputs_are_wires; }
  [[nodiscard]] base::Bytes export_steps(std::uint64_t memory_bytes,
                                         const std::stop_token& stop) const override;
  bool import_steps(base::ByteView steps) const override;
  [[nodiscard]] base::Bytes export_own_steps() const override;
  bool import_own_steps(base::ByteView steps) const override;

 private:
  struct State;
  explicit CircomProgram(std::shared_ptr<State> state) : state_(std::move(state)) {}
  base::Status unroll_anew(const circom::witness::UnrollLimits& limits) const;
  base::Status unroll_for_uniform_time(bool accepts_foreign, std::chrono::milliseconds witness_time,
                                       const std::stop_token& stop) const;
  void unroll_later(const circom::Inputs& inputs) const;

  std::shared_ptr<State> state_;
};

}  // namespace zkp::prover::engine::inline ZKP_CURVE
