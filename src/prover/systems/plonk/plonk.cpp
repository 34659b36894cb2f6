#include "prover/systems/plonk/plonk.h"

#include "prover/circom/formats/generic/container.h"
#include "prover/systems/plonk/protocol.h"

namespace zkp::prover::systems::plonk::inline ZKP_CURVE {
namespace {

using plonkish::KeyMember;

constexpr KeyMember kKeyMembers[] = {
    {"Qm"},
    {"Ql"},
    {"Qr"},
    {"Qo"},
    {"Qc"},
    {"S1"},
    {"S2"},
    {"S3"},
    {"X_2", KeyMember::Kind::tau},
    {"w", KeyMember::Kind::root_in_json_only, [](const GateTable& table) { return table.root(); }}};
constexpr const char* kCommitments[] = {"/A",  "/B",  "/C",   "/Z",   "/T1",
                                        "/T2", "/T3", "/Wxi", "/Wxiw"};
constexpr const char* kValues[] = {"/eval_a",  "/eval_b",  "/eval_c",
                                   "/eval_s1", "/eval_s2", "/eval_zw"};

constexpr plonkish::Dialect kDialect = {
    .name = "plonk",
    .title = "PLONK",
    .zkey_protocol = circom::kPlonkKey,
    .section_count = 14,
    .begins_with_protocol = false,
    .zero_terms = plonkish::ZeroTerms::keep,
    .blinding_rows = 0,
    .places =
        {{{kQm, 7}, {kQl, 8}, {kQr, 9}, {kQo, 10}, {kQc, 11}, {kS1, 12}, {kS2, 12}, {kS3, 12}}},
    .lagrange_section = 13,
    .powers_section = 14,
    .powers_per_row = 1,
    .more_powers = 6,
    .blinded_at = {1, 1},
    .key_members = kKeyMembers,
    .commitment_pointers = kCommitments,
    .value_pointers = kValues,
    .proof_member = "Wxi",
    .calldata_quote = "\"",
    .calldata_separator = "",
    .peak_elements = 22};

class Plonk final : public plonkish::System {
 public:
  Plonk() : System(kDialect) {}

  std::unique_ptr<plonkish::Rounds> rounds(const plonkish::Key& key,
                                           plonkish::Assignment assignment,
                                           const Job& job) const override {
    return plonk::rounds(key, std::move(assignment), job);
  }

 private:
  base::Status check_equation(const VerifierKey& key, std::span<const Fr> public_signals,
                              const ProofParts& proof) const override {
    return plonk::is_valid(key, public_signals, proof) ? base::Status()
                                                       : plonkish::wrong_equation();
  }

  [[nodiscard]] std::vector<std::vector<plonkish::Elements>> circuit_polynomials(
      const plonkish::FixedCoefficients& fixed) const override {
    std::vector<std::vector<plonkish::Elements>> polynomials(kKeyOrder.size());
    for (std::size_t i = 0; i < kKeyOrder.size(); ++i)
      polynomials[i].push_back(fixed[kKeyOrder[i]]);
    return polynomials;
  }
};

}  // namespace

const plonkish::System& proof_system() {
  static const plonkish::System& instance = *new Plonk;  // Other threads may outlive main().
  return instance;
}

}  // namespace zkp::prover::systems::plonk::inline ZKP_CURVE
