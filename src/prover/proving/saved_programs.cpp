#include "prover/proving/saved_programs.h"

#include "prover/curves/all_curves.h"
#include "prover/per_curve/circom_program.h"
#include "prover/per_curve/this_curve.h"
#include "prover/witness/saved/steps_file.h"

namespace zkp::prover::inline ZKP_CURVE {
namespace {

// The disk space for unrolled programs, which take about 100 bytes for each wire.
constexpr std::uint64_t kMaxProgramBytes = std::uint64_t{2} << 30;

const witness::Program& code_of(const WitnessProgram& program) {
  return dynamic_cast<const CircomProgram&>(program).code();
}

class ThisCurvePrograms final : public SavedPrograms {
 public:
  [[nodiscard]] const Curve& curve() const override { return this_curve(); }

  bool load(const std::filesystem::path& folder, const base::Sha256Digest& digest,
            const WitnessProgram& program) const override {
    const auto steps = witness::load_steps(folder, digest);
    if (steps.ok()) code_of(program).use(*steps);
    return steps.ok();
  }

  [[nodiscard]] std::function<base::Status()> saver(const std::filesystem::path& folder,
                                                    const base::Sha256Digest& digest,
                                                    const WitnessProgram& program) const override {
    const witness::Program::Unrolled current = code_of(program).unrolled();
    if (current.trust != witness::Program::Trust::confirmed) return {};
    return [folder, digest, steps = current.steps] {
      base::Status saved = witness::save_steps(folder, digest, *steps);
      witness::trim_steps(folder, kMaxProgramBytes);
      return saved;
    };
  }
};

}  // namespace
}  // namespace zkp::prover::inline ZKP_CURVE

namespace zkp::prover {

template <>
const SavedPrograms& implementation<SavedPrograms, CurveId::ZKP_CURVE>() {
  static const SavedPrograms& only = *new ThisCurvePrograms;  // Other threads may outlive main().
  return only;
}

}  // namespace zkp::prover
