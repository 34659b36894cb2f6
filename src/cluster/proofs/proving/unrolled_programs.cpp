#include "cluster/proofs/proving/unrolled_programs.h"

#include <algorithm>

#include "base/crypto/sha256.h"
#include "prover/circom/witness/unrolled/stored_steps.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/circom_program.h"
#include "prover/engine/this_curve.h"

namespace zkp::cluster::proofs::inline ZKP_CURVE {
namespace {

namespace engine = prover::engine;

using Trust = prover::circom::witness::Program::Trust;

bool is_graph(const engine::WitnessProgram& program) {
  return program.mode() == engine::WitnessProgram::Mode::graph;
}
const engine::CircomProgram& circom_of(const engine::WitnessProgram& program) {
  return dynamic_cast<const engine::CircomProgram&>(program);
}

// The file in which a worker keeps an unrolled program. Read only files that this machine wrote
// itself: their checksum detects damage, but not tampering.
base::Bytes write_steps_file(const prover::circom::witness::Steps& steps) {
  base::ArrayWriter arrays;
  prover::circom::witness::write_steps(steps, arrays);
  base::Bytes content = std::move(arrays).to_bytes();
  const base::Sha256Digest checksum = base::sha256(content);
  content.insert(content.end(), checksum.begin(), checksum.end());
  return content;
}

// Fails with data_loss if the file is damaged or has another version of the format.
base::Result<std::shared_ptr<const prover::circom::witness::Steps>> read_steps_file(
    base::ByteView file) {
  const base::Error damaged{base::ErrorCode::data_loss, "it is damaged, or of another version"};
  if (file.size() < sizeof(base::Sha256Digest)) return damaged;
  const base::ByteView content = file.first(file.size() - sizeof(base::Sha256Digest));
  if (!std::ranges::equal(base::sha256(content), file.subspan(content.size()))) return damaged;
  base::ArrayReader arrays(content);
  auto steps = prover::circom::witness::read_steps(arrays);
  // Steps that do not say whether they guess cannot serve uniform proofs.
  if (!steps || !arrays.is_complete() || !steps->guesses_paths.has_value()) return damaged;
  return {std::move(steps)};
}

class ThisCurvePrograms final : public UnrolledPrograms {
 public:
  [[nodiscard]] const engine::Curve& curve() const override { return engine::this_curve(); }

  [[nodiscard]] ProgramMode mode(const engine::WitnessProgram& program) const override {
    if (is_graph(program)) return ProgramMode::graph;
    const auto [steps, trust] = circom_of(program).code().unrolled();
    if (trust == Trust::refuted) return ProgramMode::refuted;
    return steps ? ProgramMode::unrolled : ProgramMode::interpreted;
  }

  // Old versions of circom ask for far more memory than they touch. The components and the stack,
  // which follow the signals, take less than the signals do.
  [[nodiscard]] std::uint64_t running_bytes(const engine::WitnessProgram& program) const override {
    // A step of a graph has 16 bytes, and makes at most one value of 32.
    if (is_graph(program)) return 2 * program.memory_bytes();
    const prover::circom::witness::Image& image = circom_of(program).code().image();
    const std::uint64_t asked =
        std::uint64_t{image.memory_pages} * prover::circom::witness::Module::kPageBytes;
    if (!image.signals) return asked;
    const std::uint64_t signals =
        std::uint64_t{image.signals->count} * prover::circom::witness::Element::kBytes;
    return std::min(asked, image.signals->address + 2 * signals);
  }

  base::Status unroll(const engine::WitnessProgram& program, std::uint64_t memory_bytes,
                      const std::stop_token& stop) const override {
    return is_graph(program) ? base::Status() : circom_of(program).unroll(memory_bytes, stop);
  }

  [[nodiscard]] base::Bytes export_file(const engine::WitnessProgram& program) const override {
    if (is_graph(program)) return {};
    const auto steps = circom_of(program).code().unrolled().steps;
    return steps ? write_steps_file(*steps) : base::Bytes();
  }

  base::Status use_file(const engine::WitnessProgram& program, base::ByteView file) const override {
    if (is_graph(program)) return {};
    ZKP_TRY(auto steps, read_steps_file(file));
    circom_of(program).code().use(std::move(steps));
    return {};
  }
};

}  // namespace
}  // namespace zkp::cluster::proofs::inline ZKP_CURVE

namespace zkp::prover::engine {

template <>
const cluster::proofs::UnrolledPrograms&
implementation<cluster::proofs::UnrolledPrograms, CurveId::ZKP_CURVE>() {
  // The object is never destroyed, because other threads may outlive main().
  static const cluster::proofs::UnrolledPrograms& only = *new cluster::proofs::ThisCurvePrograms;
  return only;
}

}  // namespace zkp::prover::engine
