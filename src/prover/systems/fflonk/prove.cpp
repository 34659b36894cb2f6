#include <optional>

#include "prover/systems/fflonk/protocol.h"
#include "prover/systems/plonkish/arguments.h"

namespace zkp::prover::fflonk {
namespace {

using plonkish::Elements;
using plonkish::Polynomial;

// The lengths of C1, C2 and the two openings, for each row.
constexpr std::size_t kCommittedPerRow = 8 + 9 + 9 + 9;

// The last rows have no gates, and are not connected to any other.
plonkish::Assignment blinded(plonkish::Assignment assignment, base::Random& random) {
  for (Polynomial& column : assignment.columns) {
    for (Fr& value : column.span().last(kBlindingRows)) value = Fr::random(random);
  }
  return assignment;
}

class Rounds {
 public:
  Rounds(const plonkish::Key& key, plonkish::Assignment assignment, const Job& job)
      : key_(key),
        kernels_(job.kernels),
        public_signals_(assignment.public_signals),
        arguments_(std::in_place, key, blinded(std::move(assignment), job.random), job),
        committer_(key.srs(), job, kCommittedPerRow * key.table().size()) {}

  base::Result<Proof> run() {
    auto& sent = proof_.commitments;
    ZKP_CHECK(make_c1());
    ZKP_TRY(sent[kC1], committer_.commit(c1_));
    challenges_.after_c1(key_.verifying, public_signals_, proof_);

    ZKP_CHECK(make_c2());
    ZKP_TRY(sent[kC2], committer_.commit(c2_));
    challenges_.after_c2(key_.table(), proof_);

    evaluate();
    challenges_.after_values(proof_);

    make_f();
    ZKP_TRY(sent[kW1], committer_.commit(f_));
    challenges_.after_w1(proof_);

    ZKP_TRY(sent[kW2], committer_.commit(opening()));
    const Table& table = key_.table();
    proof_.values[kHint] = hint_of(table, table.at(challenges_.xi, public_signals_), challenges_);
    return std::move(proof_);
  }

 private:
  base::Status make_c1() {
    ZKP_TRY(const auto wires, arguments_->wire_polynomials(0));
    ZKP_TRY(const Polynomial t0, arguments_->gates_quotient());
    const Elements parts[] = {wires[0], wires[1], wires[2],
                              Elements(t0).subspan(0, 2 * key_.table().size())};
    c1_ = plonkish::interleave(parts);
    return {};
  }

  base::Status make_c2() {
    ZKP_TRY(const Polynomial z, arguments_->grand_product(challenges_.copies));
    const Polynomial t1 = arguments_->start_quotient(z);
    ZKP_TRY(const Polynomial t2, arguments_->copies_quotient());
    arguments_.reset();
    const Elements parts[] = {z, t1, t2};
    c2_ = plonkish::interleave(parts);
    return {};
  }

  void evaluate() {
    const Fr& xi = challenges_.xi;
    auto& values = proof_.values;
    for (const Fixed polynomial : kC0Order) {
      values[polynomial] = plonkish::evaluate(key_.fixed[polynomial].coefficients, xi, kernels_);
    }
    std::copy_n(&plonkish::remainder(c1_, {4, xi}, kernels_)[0], plonkish::kColumns, &values[kAtA]);
    values[kAtZ] = plonkish::remainder(c2_, {3, xi}, kernels_)[0];
    std::copy_n(&plonkish::remainder(c2_, {3, challenges_.next_xi}, kernels_)[0], 3,
                &values[kNextZ]);
  }

  // Divisions drop their remainders, so no R_i is needed.
  void make_f() {
    using plonkish::quotient;
    const Fr &xi = challenges_.xi, &alpha = challenges_.alpha;
    f_ = quotient(quotient(c2_, {3, xi}, kernels_), {3, challenges_.next_xi}, kernels_);
    scale(f_, alpha.squared(), kernels_);
    add_multiple(f_, quotient(c1_, {4, xi}, kernels_), alpha, kernels_);
    const Polynomial q0 = quotient(c0_of(key_.coefficients()), {8, xi}, kernels_);
    add_multiple(f_, q0, Fr::one(), kernels_);
  }

  Polynomial opening() {
    const auto [c1, c2, f] = opening_at_y(challenges_);
    Polynomial sum = std::move(c2_);
    scale(sum, c2, kernels_);
    add_multiple(sum, std::exchange(c1_, {}), c1, kernels_);
    add_multiple(sum, std::exchange(f_, {}), f, kernels_);
    add_multiple(sum, c0_of(key_.coefficients()), Fr::one(), kernels_);
    return plonkish::quotient(sum, {1, challenges_.y}, kernels_);
  }

  const plonkish::Key& key_;
  const backend::Kernels& kernels_;
  const std::vector<Fr> public_signals_;
  std::optional<plonkish::Arguments> arguments_;  // until the last quotient is made
  plonkish::Committer committer_;
  Polynomial c1_, c2_, f_;
  Challenges challenges_;
  Proof proof_ = {std::vector<G1Affine>(kCommitmentCount), std::vector<Fr>(kValueCount)};
};

}  // namespace

base::Result<Proof> prove(const plonkish::Key& key, plonkish::Assignment assignment,
                          const Job& job) {
  return Rounds(key, std::move(assignment), job).run();
}

}  // namespace zkp::prover::fflonk
