// Implements the prover of FFLONK (Gabizon, Williamson 2021), as snarkjs defines it. protocol.h
// explains the polynomials C0, C1, C2 and F.
#include <array>
#include <optional>
#include <vector>

#include "prover/math/field/secrets.h"
#include "prover/systems/fflonk/protocol.h"
#include "prover/systems/plonkish/arguments.h"

namespace zkp::prover::systems::fflonk::inline ZKP_CURVE {
namespace {

using plonkish::Elements;
using plonkish::Polynomial;

// The total length of C1, C2 and the two openings, per row.
constexpr std::size_t kCommittedPerRow = 8 + 9 + 9 + 9;

// Fills the last rows with random values. Those rows have no gates and no copy constraints.
plonkish::Assignment blinded(plonkish::Assignment assignment, base::Random& random) {
  for (Polynomial& column : assignment.columns) {
    for (Fr& value : column.span().last(kBlindingRows)) value = math::random_secret(random);
  }
  return assignment;
}

class FflonkRounds final : public plonkish::Rounds {
 public:
  FflonkRounds(const plonkish::Key& key, plonkish::Assignment assignment, const Job& job)
      : key_(key),
        kernels_(job.kernels),
        public_signals_(assignment.public_signals),
        arguments_(std::in_place, key, blinded(std::move(assignment), job.random), job) {}

  [[nodiscard]] std::size_t committed_count() const override { return kCommittedPerRow * n(); }

  base::Result<std::optional<ProofParts>> run(std::size_t step,
                                              plonkish::Committer& committer) override {
    auto& sent = proof_.commitments;
    const GateTable& table = key_.table();
    switch (step) {
      case 1:
        // Round 1 commits to C1: the wire polynomials, and the quotient of the gates.
        ZKP_CHECK(make_c1());
        ZKP_CHECK(committer.commit(c1(), sent[kC1]));
        return {std::nullopt};
      case 2:
        // Round 2 derives beta and gamma, and commits to C2: z and its two quotients.
        challenges_.after_c1(key_.verifying, public_signals_, proof_);
        ZKP_CHECK(make_c2());
        ZKP_CHECK(committer.commit(c2(), sent[kC2]));
        return {std::nullopt};
      case 3:
        // Round 3 derives xi, and evaluates the parts of C0, C1 and C2.
        challenges_.after_c2(table, proof_);
        evaluate();
        // Round 4 derives alpha, and commits to F.
        challenges_.after_values(proof_);
        f_ = sum_of_quotients();
        ZKP_CHECK(committer.commit(f_, sent[kW1]));
        return {std::nullopt};
      case 4:
        // Round 5 derives y, and commits to the polynomial that proves F at y.
        challenges_.after_w1(proof_);
        f_ = opening(std::move(f_));
        ZKP_CHECK(committer.commit(f_, sent[kW2]));
        return {std::nullopt};
      default:
        proof_.values[kHint] =
            hint_of(table, table.at(challenges_.xi, public_signals_), challenges_);
        return {std::move(proof_)};
    }
  }

 private:
  [[nodiscard]] std::size_t n() const { return key_.table().size(); }
  [[nodiscard]] plonkish::FixedCoefficients c0() const { return c0_of(key_.coefficients()); }
  [[nodiscard]] std::array<Elements, 4> c1() const {
    return {wires_[0], wires_[1], wires_[2], Elements(t0_).subspan(0, 2 * n())};
  }
  [[nodiscard]] std::array<Elements, 3> c2() const { return {z_, t1_, t2_}; }

  base::Status make_c1() {
    ZKP_TRY(wires_, arguments_->wire_polynomials(0));
    ZKP_TRY(t0_, arguments_->gates_quotient());
    return {};
  }

  base::Status make_c2() {
    ZKP_TRY(z_, arguments_->grand_product(challenges_.copies));
    t1_ = arguments_->start_quotient(z_);
    ZKP_TRY(t2_, arguments_->copies_quotient());
    arguments_.reset();
    return {};
  }

  void evaluate() {
    const auto set = [&](std::size_t first, plonkish::Interleaved parts, const Fr& x) {
      for (const Elements part : parts)
        proof_.values[first++] = plonkish::evaluate(part, x, kernels_);
    };
    set(0, key_.coefficients(), challenges_.xi);
    set(kAtA, std::array<Elements, 4>{wires_[0], wires_[1], wires_[2], z_}, challenges_.xi);
    set(kNextZ, c2(), challenges_.next_xi);
    math::declassify(std::span(proof_.values));  // The proof publishes them.
  }

  // Returns F. Dividing by X^k - x divides each of k parts by X - x, and drops the remainder.
  [[nodiscard]] Polynomial sum_of_quotients() const {
    Polynomial f(plonkish::size_of(c2()));
    const auto add = [&](plonkish::Interleaved parts, const Fr& factor, bool also_at_next_xi) {
      for (std::size_t i = 0; i < parts.size(); ++i) {
        Polynomial divided = plonkish::quotient(parts[i], challenges_.xi, kernels_);
        if (also_at_next_xi) divided = plonkish::quotient(divided, challenges_.next_xi, kernels_);
        std::vector<Elements> alone(parts.size());
        alone[i] = divided;
        add_multiple(f, alone, factor, kernels_);
      }
    };
    add(c0(), Fr::one(), false);
    add(c1(), challenges_.alpha, false);
    add(c2(), challenges_.alpha.squared(), true);
    return f;
  }

  [[nodiscard]] Polynomial opening(Polynomial f) const {
    const OpeningFactors factors = opening_at_y(challenges_);
    scale(f, factors.f, kernels_);
    add_multiple(f, c0(), Fr::one(), kernels_);
    add_multiple(f, c1(), factors.c1, kernels_);
    add_multiple(f, c2(), factors.c2, kernels_);
    return plonkish::quotient(f, challenges_.y, kernels_);
  }

  const plonkish::Key& key_;
  const math::Kernels& kernels_;
  const std::vector<Fr> public_signals_;
  std::optional<plonkish::Arguments> arguments_;  // It is freed after the last quotient.
  plonkish::Columns<Polynomial> wires_;
  Polynomial t0_, z_, t1_, t2_, f_;
  FflonkChallenges challenges_;
  ProofParts proof_ = {std::vector<G1Affine>(kCommitmentCount), std::vector<Fr>(kValueCount)};
};

}  // namespace

std::unique_ptr<plonkish::Rounds> rounds(const plonkish::Key& key, plonkish::Assignment assignment,
                                         const Job& job) {
  return std::make_unique<FflonkRounds>(key, std::move(assignment), job);
}

}  // namespace zkp::prover::systems::fflonk::inline ZKP_CURVE
