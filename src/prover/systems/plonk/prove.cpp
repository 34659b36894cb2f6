// Implements snarkjs' PLONK prover (Gabizon, Williamson, Ciobotaru 2019, section 8.3).
#include <algorithm>
#include <optional>

#include "prover/math/field/secrets.h"
#include "prover/systems/plonk/protocol.h"
#include "prover/systems/plonkish/arguments.h"

namespace zkp::prover::systems::plonk::inline ZKP_CURVE {
namespace {

using plonkish::Elements;
using plonkish::Polynomial;

// A wire polynomial needs one random coefficient for its commitment, and one for its only opening.
constexpr std::size_t kWireBlinding = 2;
// Blinding gives the quotient this many coefficients more than 3n.
constexpr std::size_t kTopCount = 6;

// Returns the highest kTopCount coefficients of p * q, which depend only on the top of p and q.
Polynomial top_of_product(const Polynomial& p, const Polynomial& q) {
  Polynomial product(kTopCount);
  for (std::size_t i = 0; i < kTopCount; ++i) {
    for (std::size_t j = 0; i + j < kTopCount; ++j) {
      product[kTopCount - 1 - i - j] += p[p.size() - 1 - i] * q[q.size() - 1 - j];
    }
  }
  return product;
}

class PlonkRounds final : public plonkish::Rounds {
 public:
  PlonkRounds(const plonkish::Key& key, plonkish::Assignment assignment, const Job& job)
      : key_(key),
        job_(job),
        n_(key.table().size()),
        public_signals_(assignment.public_signals),
        arguments_(std::in_place, key, std::move(assignment), job) {}

  [[nodiscard]] std::size_t committed_count() const override { return kCommitmentCount * n_; }

  base::Result<std::optional<ProofParts>> run(std::size_t step,
                                              plonkish::Committer& committer) override {
    const auto commit =
        [&](std::initializer_list<Commitment> parts) -> base::Result<std::optional<ProofParts>> {
      for (const Commitment part : parts) {
        ZKP_CHECK(committer.commit(polynomials_[part], proof_.commitments[part]));
      }
      return {std::nullopt};
    };
    switch (step) {
      case 1: {
        // Round 1 commits to the blinded wire polynomials a, b and c.
        ZKP_TRY(auto wires, arguments_->wire_polynomials(kWireBlinding));
        std::ranges::move(wires, &polynomials_[kA]);
        return commit({kA, kB, kC});
      }
      case 2: {
        // Round 2 derives beta and gamma, and commits to the permutation polynomial z.
        challenges_.after_wires(key_.verifying, public_signals_, proof_);
        ZKP_TRY(polynomials_[kZ], arguments_->grand_product(challenges_.copies));
        return commit({kZ});
      }
      case 3:
        // Round 3 derives alpha, and commits to the three pieces of the quotient t.
        challenges_.after_grand_product(proof_);
        ZKP_CHECK(make_quotient());
        return commit({kT1, kT2, kT3});
      case 4:
        // Round 4 derives xi, and evaluates a, b, c, S1 and S2 at xi, and z at xi w.
        challenges_.after_quotient(proof_);
        evaluate();
        // Round 5 derives v, and commits to the polynomials that prove these values.
        challenges_.after_values(proof_);
        make_openings();
        return commit({kWxi, kWxiw});
      default:
        return {std::move(proof_)};
    }
  }

 private:
  // Returns the quotient's coefficients of degree >= 3n. Only alpha (z own - z(w X) permuted)
  // reaches X^4n, and since n >= 8, gamma and beta X do not affect its factors' top coefficients.
  [[nodiscard]] Polynomial top_of_quotient() const {
    const Polynomial& z = polynomials_[kZ];
    Polynomial own(kTopCount), permuted(kTopCount);
    for (std::size_t i = 0, degree = z.size() - kTopCount; i < kTopCount; ++i, ++degree) {
      own[i] = z[degree] * challenges_.alpha;
      permuted[i] = own[i] * key_.table().root().power(degree);
    }
    for (std::size_t column = 0; column < plonkish::kColumns; ++column) {
      const Polynomial& wire = polynomials_[kA + column];
      const Elements s = key_.fixed[kS1 + column].coefficients;
      Polynomial factor(kTopCount);
      for (std::size_t i = 0, degree = wire.size() - kTopCount; i < kTopCount; ++i, ++degree) {
        factor[i] = degree < n_ ? wire[degree] + s[degree] * challenges_.copies.beta : wire[degree];
      }
      own = top_of_product(own, wire);
      permuted = top_of_product(permuted, factor);
    }
    for (std::size_t i = 0; i < kTopCount; ++i) own[i] -= permuted[i];
    return own;
  }

  // Splits t into T1 + X^n T2 + X^2n T3, and blinds the pieces with random terms that cancel.
  base::Status make_quotient() {
    ZKP_TRY(Polynomial t, arguments_->joint_quotient(challenges_.alpha, top_of_quotient()));
    add_multiple(t, arguments_->start_quotient(polynomials_[kZ]), challenges_.alpha.squared(),
                 job_.kernels);
    arguments_.reset();
    for (std::size_t i = 0; i < 3; ++i) {
      const bool is_last = kT1 + i == kT3;
      Polynomial& piece = polynomials_[kT1 + i] = Polynomial(n_ + (is_last ? kTopCount : 1));
      std::copy_n(&t[i * n_], piece.size(), &piece[0]);
      if (is_last) break;
      piece[n_] = math::random_secret(job_.random);
      t[(i + 1) * n_] -= piece[n_];
    }
    return {};
  }

  void evaluate() {
    const auto at_xi = [&](Elements p) {
      return plonkish::evaluate(p, challenges_.xi, job_.kernels);
    };
    proof_.values = {at_xi(polynomials_[kA]),
                     at_xi(polynomials_[kB]),
                     at_xi(polynomials_[kC]),
                     at_xi(key_.fixed[kS1].coefficients),
                     at_xi(key_.fixed[kS2].coefficients),
                     plonkish::evaluate(polynomials_[kZ], next_xi(), job_.kernels)};
    math::declassify(std::span(proof_.values));  // The proof publishes them.
  }

  // Division drops the remainder, which is the value at the point, so that need not be subtracted.
  void make_openings() {
    const OpenedPolynomial opening =
        opening_at_xi(key_.table(), public_signals_, proof_, challenges_);
    Polynomial sum(n_ + kTopCount);
    for (const Fixed polynomial : kKeyOrder) {
      add_multiple(sum, key_.fixed[polynomial].coefficients, opening.fixed[polynomial],
                   job_.kernels);
    }
    for (std::size_t i = 0; i < opening.committed.size(); ++i) {
      add_multiple(sum, polynomials_[i], opening.committed[i], job_.kernels);
    }
    polynomials_[kWxi] = plonkish::quotient(sum, challenges_.xi, job_.kernels);
    polynomials_[kWxiw] = plonkish::quotient(polynomials_[kZ], next_xi(), job_.kernels);
  }

  [[nodiscard]] Fr next_xi() const { return challenges_.xi * key_.table().root(); }

  const plonkish::Key& key_;
  const Job& job_;
  const std::size_t n_;
  const std::vector<Fr> public_signals_;
  std::optional<plonkish::Arguments> arguments_;  // It is freed once the quotient is computed.
  std::array<Polynomial, kCommitmentCount> polynomials_;
  PlonkChallenges challenges_;
  ProofParts proof_ = {std::vector<G1Affine>(kCommitmentCount), {}};
};

}  // namespace

std::unique_ptr<plonkish::Rounds> rounds(const plonkish::Key& key, plonkish::Assignment assignment,
                                         const Job& job) {
  return std::make_unique<PlonkRounds>(key, std::move(assignment), job);
}

}  // namespace zkp::prover::systems::plonk::inline ZKP_CURVE
