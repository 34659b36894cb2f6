#include "ceremony/turns/phases.h"

#include <algorithm>

#include <fmt/format.h>

#include "ceremony/turns/input_proof.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/this_curve.h"
#include "prover/systems/flaws/guessing.h"

namespace zkp::ceremony::turns::inline ZKP_CURVE {
namespace {

class ThisCurveHosting final : public Hosting {
 public:
  [[nodiscard]] const engine::Curve& curve() const override { return engine::this_curve(); }
  [[nodiscard]] const Turns& turns(Phase phase) const override {
    return phase == Phase::key ? key_turns() : powers_turns();
  }
  base::Result<std::optional<std::size_t>> find_wrong_input(const Keys& keys,
                                                            std::span<const InputClaim> claims,
                                                            const Job& job,
                                                            const Pieces& pieces) const override {
    return turns::find_wrong_input(keys, claims, job, pieces);
  }
};

}  // namespace

base::Error refusal(std::string_view text) {
  return {base::ErrorCode::failed_precondition, std::string(text), base::Reason::invalid_ceremony};
}

base::Status check_continues(const ListOfUpload& lists) {
  if (base::as_text(lists.uploaded) == base::as_text(lists.own)) {
    return refusal(
        "this is the file that you have downloaded. Send the new one that your program has "
        "written");
  }
  if (lists.uploaded_count <= lists.own_count) {
    return refusal(
        "the file is out of date, because somebody has contributed meanwhile. Download the file of "
        "this turn, and contribute to that");
  }
  if (lists.uploaded_count > lists.own_count + 1) {
    return refusal(fmt::format(
        "the file has {} contributions, want {}: contribute once to the file of this turn",
        lists.uploaded_count, lists.own_count + 1));
  }
  if (!base::as_text(lists.uploaded).starts_with(base::as_text(lists.own))) {
    return refusal("the file has other earlier contributions than the file of this turn");
  }
  return {};
}

base::Status check_secrecy(const ContributionInfo& parameters, const math::G1Affine& before,
                           const math::G1Affine& after) {
  if (parameters.beacon) return refusal("the contribution is a beacon, which has no secret");
  if (systems::find_small_ratio(after, before, systems::kVerdictBits) ||
      systems::find_small_ratio(before, after, systems::kVerdictBits)) {
    return refusal("the secret of the contribution can be guessed");
  }
  return {};
}

}  // namespace zkp::ceremony::turns::inline ZKP_CURVE

namespace zkp::prover::engine {

template <>
const ceremony::turns::Hosting& implementation<ceremony::turns::Hosting, CurveId::ZKP_CURVE>() {
  static const ceremony::turns::ThisCurveHosting kOnly;
  return kOnly;
}

}  // namespace zkp::prover::engine
