#include "prover/per_curve/tools/this_curve_tools.h"

#include "prover/audit/audit.h"
#include "prover/ceremony/powers/phase_1.h"
#include "prover/curves/all_curves.h"
#include "prover/formats/r1cs_export.h"
#include "prover/per_curve/setups/key_setups.h"
#include "prover/per_curve/this_curve.h"

namespace zkp::prover::inline ZKP_CURVE {
namespace {

using formats::R1csLayout;

class ThisCurveTools final : public CurveTools {
 public:
  [[nodiscard]] const Curve& curve() const override { return this_curve(); }
  [[nodiscard]] const ceremony::PowersOfTau& powers_of_tau() const override {
    return ceremony::powers::phase_1();
  }
  [[nodiscard]] const WitnessTools& witnesses() const override {
    return this_curve_witness_tools();
  }
  [[nodiscard]] const KeySetup& key_setup(const ProofSystem& system) const override {
    return key_setup_of(system);
  }
  base::Result<audit::Report> audit(const audit::Files& files, audit::Options options,
                                    const Job& job) const override {
    return audit::audit(files, options, job);
  }

  base::Result<R1csInfo> read_r1cs_info(base::ByteView r1cs, bool is_for_proofs) const override {
    using Labels = R1csInfo::Labels;
    ZKP_TRY(const auto layout,
            is_for_proofs ? R1csLayout::parse(r1cs) : R1csLayout::parse_with_custom_gates(r1cs));
    if (!layout.labels.empty()) return R1csInfo{layout, Labels::usual};
    const bool has_section = layout.file.has(formats::r1cs_section::kLabels);
    return R1csInfo{layout, has_section ? Labels::four_bytes_each : Labels::missing};
  }
  base::Result<bool> check_r1cs(base::ByteView r1cs) const override {
    ZKP_TRY(const auto layout, R1csLayout::parse_with_custom_gates(r1cs));
    return formats::check_rows(layout);
  }
  base::Status export_r1cs_json(base::ByteView r1cs, const base::Append& out) const override {
    ZKP_TRY(const auto layout, R1csLayout::parse_with_custom_gates(r1cs));
    return formats::write_r1cs_json(layout, out);
  }
  base::Status print_r1cs(base::ByteView r1cs, std::span<const std::string> names,
                          const base::Append& out) const override {
    ZKP_TRY(const auto layout, R1csLayout::parse_with_custom_gates(r1cs));
    return formats::write_constraints(layout, names, out);
  }
};

}  // namespace

}  // namespace zkp::prover::inline ZKP_CURVE

namespace zkp::prover {

template <>
const CurveTools& implementation<CurveTools, CurveId::ZKP_CURVE>() {
  static const ThisCurveTools kOnly;
  return kOnly;
}

}  // namespace zkp::prover
