#include "cluster/proofs/proving/trial_check.h"

#include <array>

#include "prover/circom/formats/r1cs_layout.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/this_curve.h"

namespace zkp::cluster::proofs::inline ZKP_CURVE {

class ThisCurveTrialCheck final : public TrialCheck {
 public:
  [[nodiscard]] const prover::engine::Curve& curve() const override {
    return prover::engine::this_curve();
  }

  base::Status check(base::ByteView r1cs, const prover::circom::Witness& witness) const override {
    using prover::math::Fr;
    const base::Error mismatch =
        base::Error{base::ErrorCode::conflict,
                    "the key proves a witness that breaks the .r1cs, so it was made for other "
                    "constraints. `zkp wtns check` names the broken one"}
            .with(base::Reason::mismatch, base::Subject::r1cs);
    ZKP_TRY(const auto layout, prover::circom::R1csLayout::parse(r1cs));
    if (layout.wire_count != witness.size()) return mismatch;
    prover::circom::R1csRows rows(layout);
    for (std::uint32_t i = 0; i < layout.constraint_count; ++i) {
      std::array sums{Fr::zero(), Fr::zero(), Fr::zero()};
      for (Fr& sum : sums) {
        ZKP_CHECK(rows.next([&](const prover::circom::R1csTerm& term) {
          sum +=
              Fr::from_standard(term.coefficient) * Fr::from_standard(witness.reveal()[term.wire]);
        }));
      }
      if (sums[0] * sums[1] != sums[2]) return mismatch;
    }
    return {};
  }
};

}  // namespace zkp::cluster::proofs::inline ZKP_CURVE

namespace zkp::prover::engine {

template <>
const cluster::proofs::TrialCheck&
implementation<cluster::proofs::TrialCheck, CurveId::ZKP_CURVE>() {
  static const auto& only =
      *new cluster::proofs::ThisCurveTrialCheck;  // Threads may outlive main().
  return only;
}

}  // namespace zkp::prover::engine
