#include "cluster/proofs/checking/curve_checks.h"

#include "prover/circom/formats/wtns_beginning.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/this_curve.h"
#include "prover/tools/setups/key_setups.h"

namespace zkp::cluster::proofs::inline ZKP_CURVE {

class ThisCurveChecks final : public CurveChecks {
 public:
  [[nodiscard]] const prover::engine::Curve& curve() const override {
    return prover::engine::this_curve();
  }
  [[nodiscard]] const prover::tools::KeySetup& key_setup(
      const prover::systems::ProofSystem& system) const override {
    return prover::tools::key_setup_of(system);
  }
  base::Result<prover::circom::FirstValues> read_first_values(base::ByteView beginning,
                                                              std::uint64_t file_bytes,
                                                              std::size_t count) const override {
    return prover::circom::read_first_values(beginning, file_bytes, count);
  }
};

}  // namespace zkp::cluster::proofs::inline ZKP_CURVE

namespace zkp::prover::engine {

template <>
const cluster::proofs::CurveChecks&
implementation<cluster::proofs::CurveChecks, CurveId::ZKP_CURVE>() {
  static const auto& only = *new cluster::proofs::ThisCurveChecks;  // Threads may outlive main().
  return only;
}

}  // namespace zkp::prover::engine
