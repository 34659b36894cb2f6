#include "prover/systems/fflonk/fflonk.h"

#include "prover/circom/formats/generic/container.h"
#include "prover/math/ntt/domain.h"
#include "prover/math/ntt/roots.h"
#include "prover/math/points/endomorphism.h"
#include "prover/systems/fflonk/protocol.h"

namespace zkp::prover::systems::fflonk::inline ZKP_CURVE {
namespace {

using plonkish::KeyMember;

// Keys store roots of unity for verifiers that interpolate; ours needs only w. snarkjs has chosen
// this particular cube root of 1.
Fr root_of_order_3(const GateTable& /*table*/) { return math::kLambda.squared(); }
// Returns the cube root whose order is a power of two: 3 times the exponent is 1 modulo that order.
Fr cube_root_of_w(const GateTable& table) {
  static_assert(math::Domain::kMaxLog % 2 == 0);
  return table.root().power(((std::uint64_t{2} << math::Domain::kMaxLog) + 1) / 3);
}

constexpr KeyMember kKeyMembers[] = {
    {"w", KeyMember::Kind::root_in_json_only, [](const GateTable& table) { return table.root(); }},
    {"w3", KeyMember::Kind::root, root_of_order_3},
    {"w4", KeyMember::Kind::root, [](const GateTable&) { return math::root_of_order(2); }},
    {"w8", KeyMember::Kind::root, [](const GateTable&) { return math::root_of_order(3); }},
    {"wr", KeyMember::Kind::root, cube_root_of_w},
    {"X_2", KeyMember::Kind::tau},
    {"C0"}};
constexpr const char* kCommitments[] = {"/polynomials/C1", "/polynomials/C2", "/polynomials/W1",
                                        "/polynomials/W2"};
constexpr const char* kValues[] = {
    "/evaluations/ql", "/evaluations/qr",  "/evaluations/qm",  "/evaluations/qo",
    "/evaluations/qc", "/evaluations/s1",  "/evaluations/s2",  "/evaluations/s3",
    "/evaluations/a",  "/evaluations/b",   "/evaluations/c",   "/evaluations/z",
    "/evaluations/zw", "/evaluations/t1w", "/evaluations/t2w", "/evaluations/inv"};

constexpr std::uint32_t kC0Section = 17;
constexpr plonkish::Dialect kDialect = {
    .name = "fflonk",
    .title = "FFLONK",
    .has_this_curve = math::curve_constants::kHasFflonk,
    .zkey_protocol = circom::kFflonkKey,
    .section_count = 17,
    .begins_with_protocol = true,
    .zero_terms = plonkish::ZeroTerms::drop,
    .blinding_rows = kBlindingRows,
    .places =
        {{{kQl, 7}, {kQr, 8}, {kQm, 9}, {kQo, 10}, {kQc, 11}, {kS1, 12}, {kS2, 13}, {kS3, 14}}},
    .lagrange_section = 15,
    .powers_section = 16,
    .powers_per_row = 9,
    .more_powers = 18,
    .blinded_at = {4, 3},
    .key_members = kKeyMembers,
    .commitment_pointers = kCommitments,
    .value_pointers = kValues,
    .proof_member = "polynomials",
    .calldata_quote = "",
    .calldata_separator = ",",
    .peak_elements = 30};

class Fflonk final : public plonkish::System {
 public:
  Fflonk() : System(kDialect) {}

  std::unique_ptr<plonkish::Rounds> rounds(const plonkish::Key& key,
                                           plonkish::Assignment assignment,
                                           const Job& job) const override {
    return fflonk::rounds(key, std::move(assignment), job);
  }

 private:
  base::Status check_equation(const VerifierKey& key, std::span<const Fr> public_signals,
                              const ProofParts& proof) const override {
    return fflonk::check_equation(key, public_signals, proof);
  }

  [[nodiscard]] std::vector<std::vector<plonkish::Elements>> circuit_polynomials(
      const plonkish::FixedCoefficients& fixed) const override {
    const plonkish::FixedCoefficients c0 = c0_of(fixed);
    return {std::vector(c0.begin(), c0.end())};
  }

  base::Status write_own_sections(const plonkish::FixedCoefficients& fixed,
                                  circom::ContainerStream& file) const override {
    plonkish::Polynomial c0(plonkish::size_of(fixed));
    add_multiple(c0, c0_of(fixed), Fr::one(), math::portable_kernels());
    return file.write_section(kC0Section, plonkish::Elements(c0).bytes());
  }
};

}  // namespace

const plonkish::System& proof_system() {
  static const plonkish::System& instance = *new Fflonk;  // Other threads may outlive main().
  return instance;
}

}  // namespace zkp::prover::systems::fflonk::inline ZKP_CURVE
