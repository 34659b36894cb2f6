// Implements CurveTools and WitnessTools for the curve that this folder is compiled for.
#include <algorithm>

#include "prover/circom/constraints/constraint_system.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/circom/formats/r1cs_export.h"
#include "prover/circom/formats/wtns.h"
#include "prover/circom/witness/inputs/name_hash.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/circom_program.h"
#include "prover/engine/this_curve.h"
#include "prover/math/field/prime_name.h"
#include "prover/systems/groth16/formats/arkworks_import.h"
#include "prover/systems/groth16/formats/compact_key.h"
#include "prover/systems/groth16/formats/foreign_files.h"
#include "prover/tools/audit/audit.h"
#include "prover/tools/check/check.h"
#include "prover/tools/check/forge.h"
#include "prover/tools/curve_tools.h"
#include "prover/tools/explain/explain.h"
#include "prover/tools/explain/fit.h"
#include "prover/tools/explain/source_lines.h"
#include "prover/tools/setups/key_setups.h"
#include "prover/tools/trusted_setup/powers/phase_1.h"

namespace zkp::prover::tools::inline ZKP_CURVE {
namespace {

using circom::R1csLayout;
using explain::Symbols;

// A graph tells the tools only how many wires it has.
class ImageOfProgram {
 public:
  explicit ImageOfProgram(const engine::WitnessProgram& program) {
    ZKP_ASSERT(&program.curve() == &engine::this_curve());
    circom_ = engine::CircomProgram::of(program);
    bare_.witness_size = program.wire_count();
  }
  const circom::witness::Image& operator*() const {
    return circom_ != nullptr ? circom_->code().image() : bare_;
  }

 private:
  const engine::CircomProgram* circom_;
  circom::witness::Image bare_;
};

ExplanationTexts render(explain::Explanation explanation, Symbols symbols,
                        const FindSources& find_sources) {
  const auto sources = find_sources(explanation.stack[0].file, explanation.stack[0].line);
  explain::add_source_lines(explanation, symbols, sources);
  return {to_text(explanation), to_json(explanation), to_text_without_values(explanation)};
}

class LoadedConstraints final : public Constraints {
 public:
  explicit LoadedConstraints(circom::ConstraintSystem system) : system_(std::move(system)) {}

  [[nodiscard]] const circom::ConstraintSystem& constraints() const { return system_; }
  base::Result<std::optional<std::size_t>> find_unsatisfied(
      const circom::Witness& witness) const override {
    return circom::find_unsatisfied(system_, witness);
  }
  [[nodiscard]] std::optional<circom::Witness> forge(const circom::Witness& honest,
                                                     const Forgery& forgery,
                                                     const std::stop_token& stop) const override {
    return check::forge(system_, honest, forgery, stop);
  }
  [[nodiscard]] base::Error unsatisfied(std::size_t constraint) const override {
    return circom::unsatisfied(system_, constraint);
  }
  base::Status check_fit(const engine::WitnessProgram& program) const override {
    if (&program.curve() != &engine::this_curve()) {
      return fault_in(
          base::Subject::r1cs, base::Reason::unsupported_curve,
          math::mixed_curves_message(engine::this_curve().title(), program.curve().title()));
    }
    return explain::check_fit(system_, *ImageOfProgram(program));
  }
  base::Status fit_symbols(std::span<circom::Symbol> symbols) const override {
    return explain::fit_symbols(symbols, system_);
  }
  [[nodiscard]] ExplanationTexts explain(const circom::Witness& witness, Symbols symbols,
                                         const FindSources& find_sources) const override {
    return render(explain::explain_witness(witness, symbols, system_), symbols, find_sources);
  }

 private:
  const circom::ConstraintSystem system_;
};

class ThisCurveWitnessTools final : public WitnessTools {
 public:
  base::Result<std::unique_ptr<const Constraints>> read_constraints(
      base::ByteView r1cs) const override {
    ZKP_TRY(auto system, circom::read_r1cs(r1cs));
    return {std::make_unique<LoadedConstraints>(std::move(system))};
  }

  base::Result<circom::Witness> read_of_any_prime(base::ByteView wtns) const override {
    return circom::read_wtns_of_any_prime(wtns);
  }

  // The text is written in pieces, because it can be several times as large as the witness.
  base::Status export_json(const circom::Witness& witness, const base::Append& out) const override {
    constexpr std::size_t kPieceBytes = 64 << 10;
    base::GrowingSecret<std::uint8_t> piece;
    const auto add = [&](std::string_view text) { piece.append(base::as_bytes(text)); };
    add("[");
    for (std::size_t i = 0; i < witness.size(); ++i) {
      std::string digits = circom::decimal_of(witness.reveal()[i]);
      add(i == 0 ? "\n \"" : ",\n \"");
      add(digits);
      add("\"");
      base::wipe(digits.data(), digits.size());
      if (piece.size() >= kPieceBytes) ZKP_CHECK(out(piece.take().reveal()));
    }
    add("\n]");
    return out(piece.reveal());
  }

  base::Status write_wtns(const circom::Witness& witness, const base::Append& out) const override {
    ZKP_CHECK(out(circom::wtns_head(witness.size())));
    const auto values = witness.reveal();
    return out({reinterpret_cast<const std::uint8_t*>(values.data()), values.size_bytes()});
  }

  base::Status check_inputs(const engine::WitnessProgram& program,
                            const circom::Inputs& inputs) const override {
    const ImageOfProgram found(program);
    const circom::witness::Image& image = *found;
    if (!image.inputs.are_known()) return {};
    std::size_t given = 0;
    for (const circom::Input& input : inputs) given += input.values.size();
    const bool has_unknown = std::ranges::any_of(inputs, [&](const circom::Input& input) {
      return image.inputs.find(circom::witness::hash_of_name(input.name)) == nullptr;
    });
    if (given < image.input_count || has_unknown) ZKP_CHECK(image.inputs.arrange(inputs));
    return {};
  }

  [[nodiscard]] std::vector<std::string_view> name_missing_inputs(
      const engine::WitnessProgram& program, const circom::Inputs& inputs,
      Symbols symbols) const override {
    return explain::name_missing_inputs(symbols, *ImageOfProgram(program), inputs);
  }

  base::Status fit_symbols(std::span<circom::Symbol> symbols,
                           const engine::WitnessProgram& program) const override {
    return explain::fit_symbols(symbols, *ImageOfProgram(program));
  }

  base::Result<ExplanationTexts> explain(const engine::WitnessProgram& program,
                                         const circom::Inputs& inputs, Symbols symbols,
                                         const Constraints* constraints,
                                         const FindSources& find_sources,
                                         const std::stop_token& stop) const override {
    // check_fit() has made sure that the constraints belong to the program's curve.
    const auto* loaded = static_cast<const LoadedConstraints*>(constraints);
    const engine::CircomProgram* const circom = engine::CircomProgram::of(program);
    if (circom == nullptr) {  // A graph fails only on the constraints.
      ZKP_ASSERT(constraints != nullptr);
      ZKP_TRY(const auto witness, program.calculate(inputs, {.stop = stop}));
      return constraints->explain(witness, symbols, find_sources);
    }
    ZKP_TRY(auto explanation,
            explain::explain_inputs(circom->code(), inputs, symbols,
                                    loaded != nullptr ? &loaded->constraints() : nullptr, stop));
    return render(std::move(explanation), symbols, find_sources);
  }
};

class ThisCurveTools final : public CurveTools {
 public:
  [[nodiscard]] const engine::Curve& curve() const override { return engine::this_curve(); }
  [[nodiscard]] const trusted_setup::PowersOfTau& powers_of_tau() const override {
    return trusted_setup::powers::phase_1();
  }
  [[nodiscard]] const WitnessTools& witnesses() const override { return witnesses_; }
  [[nodiscard]] const KeySetup& key_setup(const systems::ProofSystem& system) const override {
    return key_setup_of(system);
  }
  base::Result<audit::Report> audit(const audit::AuditedFiles& files, audit::AuditOptions options,
                                    const Job& job) const override {
    return audit::audit(files, options, job);
  }
  base::Result<check::CircuitReport> check_circuit(const check::CheckedCircuit& files,
                                                   const Job& job) const override {
    return check::check_circuit(files, job);
  }
  base::Result<std::string> find_unused_outputs(base::ByteView mapped_r1cs) const override {
    return audit::find_unused_outputs(mapped_r1cs);
  }

  [[nodiscard]] std::optional<circom::ForeignFile> read_foreign_file(
      base::ByteView file) const override {
    return systems::groth16::read_foreign_file(file);
  }
  [[nodiscard]] std::optional<std::string> read_bare_signals(base::ByteView file) const override {
    return systems::groth16::read_bare_signals(file);
  }
  base::Result<base::Bytes> import_arkworks_key(base::ByteView key,
                                                std::optional<base::ByteView> r1cs,
                                                const Job& job) const override {
    return systems::groth16::import_arkworks_key(key, r1cs, job);
  }
  base::Result<base::Bytes> write_compact_key(base::ByteView zkey) const override {
    return systems::groth16::write_compact_key(zkey);
  }

  base::Result<R1csInfo> read_r1cs_info(base::ByteView r1cs, bool is_for_proofs) const override {
    using Labels = R1csInfo::Labels;
    ZKP_TRY(const auto layout,
            is_for_proofs ? R1csLayout::parse(r1cs) : R1csLayout::parse_with_custom_gates(r1cs));
    const std::string prime =
        layout.scalars.is_fr() ? "" : circom::decimal_of(layout.scalars.prime);
    if (!layout.labels.empty()) return R1csInfo{layout, Labels::usual, prime};
    const bool has_section = layout.file.has(circom::r1cs_section::kLabels);
    return R1csInfo{layout, has_section ? Labels::four_bytes_each : Labels::missing, prime};
  }
  base::Result<bool> check_r1cs(base::ByteView r1cs) const override {
    ZKP_TRY(const auto layout, R1csLayout::parse_with_custom_gates(r1cs));
    return circom::check_rows(layout);
  }
  base::Status for_each_constraint(base::ByteView r1cs, VisitConstraint visit) const override {
    ZKP_TRY(const auto layout, R1csLayout::parse_with_custom_gates(r1cs));
    circom::R1csRows rows(layout);
    std::vector<std::uint32_t> wires;
    for (std::uint32_t constraint = 0; constraint < layout.constraint_count; ++constraint) {
      wires.clear();
      std::array<std::size_t, 3> ends{};
      for (std::size_t& end : ends) {
        ZKP_CHECK(rows.next([&](const circom::R1csTerm& term) {
          if (term.wire != 0) wires.push_back(term.wire);
        }));
        end = wires.size();
      }
      visit(wires, ends[0] == 0 || ends[1] == ends[0]);
    }
    return rows.finish();
  }
  base::Status export_r1cs_json(base::ByteView r1cs, const base::Append& out) const override {
    ZKP_TRY(const auto layout, R1csLayout::parse_with_custom_gates(r1cs));
    return circom::write_r1cs_json(layout, out);
  }
  base::Status print_r1cs(base::ByteView r1cs, std::span<const std::string> names,
                          const base::Append& out) const override {
    ZKP_TRY(const auto layout, R1csLayout::parse_with_custom_gates(r1cs));
    return circom::write_constraints(layout, names, out);
  }

 private:
  ThisCurveWitnessTools witnesses_;
};

}  // namespace
}  // namespace zkp::prover::tools::inline ZKP_CURVE

namespace zkp::prover::engine {

template <>
const tools::CurveTools& implementation<tools::CurveTools, CurveId::ZKP_CURVE>() {
  static const tools::ThisCurveTools kOnly;
  return kOnly;
}

}  // namespace zkp::prover::engine
