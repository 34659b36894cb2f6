#include "prover/engine/this_curve.h"

#include <algorithm>

#include "prover/circom/formats/json_values.h"
#include "prover/circom/formats/prime.h"
#include "prover/circom/formats/wtns.h"
#include "prover/circom/witness/graphs/graph_file.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/circom_program.h"
#include "prover/engine/graph_program.h"
#include "prover/systems/fflonk/fflonk.h"
#include "prover/systems/groth16/formats/arkworks_key.h"
#include "prover/systems/groth16/system/groth16_system.h"
#include "prover/systems/plonk/plonk.h"

namespace zkp::prover::engine::inline ZKP_CURVE {
namespace {

class ThisCurve final : public Curve {
 public:
  [[nodiscard]] std::string_view name() const override { return math::curve_constants::kName; }
  [[nodiscard]] std::string_view title() const override { return math::curve_constants::kTitle; }
  [[nodiscard]] std::string_view hyphenated_name() const override {
    return math::curve_constants::kHyphenatedName;
  }
  [[nodiscard]] bool has_name(std::string_view text) const override {
    return circom::is_curve_name(text);
  }
  [[nodiscard]] bool has_prime(base::ByteView prime) const override {
    return std::ranges::equal(prime, circom::bytes_of(math::Fq::kModulus)) ||
           std::ranges::equal(prime, circom::bytes_of(math::Fr::kModulus));
  }
  [[nodiscard]] bool has_arkworks_key(base::ByteView file) const override {
    return systems::groth16::is_arkworks_key_of_this_curve(file);
  }
  [[nodiscard]] std::span<const systems::ProofSystem* const> proof_systems() const override {
    return systems_;
  }

  base::Result<std::unique_ptr<const WitnessProgram>> read_program(
      base::ByteView wasm, const WitnessProgram::Options& options) const override {
    if (circom::witness::GraphFile::recognizes(wasm))
      return read_graph_program(*this, wasm, options);
    ZKP_TRY(CircomProgram program, CircomProgram::read(*this, wasm, options));
    return {std::make_unique<CircomProgram>(std::move(program))};
  }
  base::Result<circom::Inputs> read_inputs(std::string_view json,
                                           const circom::InputOptions& options) const override {
    return circom::witness::read_inputs_json(json, options);
  }
  base::Result<circom::Witness> read_witness(base::ByteView wtns,
                                             std::size_t public_count) const override {
    return circom::read_wtns(wtns, public_count);
  }
  [[nodiscard]] base::SecretBytes write_witness(const circom::Witness& witness) const override {
    return circom::write_wtns(witness);
  }
  base::Result<std::string> normalize_public_signals(std::string_view json) const override {
    ZKP_TRY(const auto signals, circom::read_public_json(json));
    return circom::write_public_json(signals);
  }

 private:
  const std::array<const systems::ProofSystem*, 3> systems_ = {&systems::groth16::proof_system(),
                                                               &systems::plonk::proof_system(),
                                                               &systems::fflonk::proof_system()};
};

}  // namespace

const Curve& this_curve() {
  static const Curve& only = *new ThisCurve;  // Other threads may outlive main().
  return only;
}

}  // namespace zkp::prover::engine::inline ZKP_CURVE

namespace zkp::prover::engine {

template <>
const Curve& implementation<Curve, CurveId::ZKP_CURVE>() {
  return this_curve();
}

}  // namespace zkp::prover::engine
