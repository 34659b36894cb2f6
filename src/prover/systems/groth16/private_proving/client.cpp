#include "prover/systems/groth16/private_proving/client.h"

#include <algorithm>
#include <optional>

#include "prover/math/field/secrets.h"
#include "prover/systems/groth16/blinding.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::prover::systems::groth16::private_proving::inline ZKP_CURVE {
namespace {

using base::ErrorCode;
using base::Secret;
using math::G1;
using math::G2;

// Draws from `source` in blocks, because a call of SystemRandom per wire would take microseconds.
class RandomInBlocks final : public base::Random {
 public:
  explicit RandomInBlocks(base::Random& source) : source_(source) {}
  // REQUIRES: out.size() <= kBlockBytes.
  void fill(std::span<std::uint8_t> out) override {
    if (out.size() > kBlockBytes - used_) {
      source_.fill(block_.reveal_mutable());
      used_ = 0;
    }
    std::ranges::copy(block_.reveal().subspan(used_, out.size()), out.begin());
    used_ += out.size();
  }

 private:
  static constexpr std::size_t kBlockBytes = 4096;

  base::Random& source_;
  base::SecretBytes block_{kBlockBytes};
  std::size_t used_ = kBlockBytes;
};

// The values f(1), f(2) and f(3) of a polynomial f whose values are points.
template <class Point>
struct SharePoints {
  Point at_1, at_2, at_3;

  // Returns whether the values fit a polynomial of degree at most 1.
  [[nodiscard]] bool on_a_line() const { return at_1 + at_3 == at_2.doubled(); }
  // Returns f(0), which is 3 f(1) - 3 f(2) + f(3) if the degree is at most 2.
  [[nodiscard]] Point at_0() const {
    const Point difference = at_1 + -at_2;
    return difference.doubled() + difference + at_3;
  }
};

struct Answers {
  SharePoints<G1> a;
  SharePoints<G2> b;
  SharePoints<G1> c;
};

std::optional<Secret<Answers>> read_answers(const std::array<base::ByteView, kOperators>& bytes) {
  std::array<Answer, kOperators> read;
  for (std::size_t i = 0; i < kOperators; ++i) {
    auto answer = read_answer(bytes[i]);
    if (!answer.ok()) return std::nullopt;
    read[i] = *std::move(answer);
  }
  const auto values = [&]<class Params>(math::AffinePoint<Params> Proof::* point) {
    const auto point_of = [&](std::size_t i) {
      return math::JacobianPoint<Params>::from_affine(read[i].reveal().*point);
    };
    return SharePoints<math::JacobianPoint<Params>>{point_of(0), point_of(1), point_of(2)};
  };
  return Secret<Answers>({values(&Proof::a), values(&Proof::b), values(&Proof::c)});
}

}  // namespace

base::Result<Attempt> split(const circom::ConstraintSystem& system, const circom::Witness& w,
                            base::Random& random) {
  if (auto satisfied = circom::check_satisfied(system, w); !satisfied.ok()) {
    if (satisfied.error().code != ErrorCode::failed_precondition) return satisfied.error();
    return base::Error{ErrorCode::failed_precondition,
                       "the witness does not satisfy the circuit's constraints"}
        .with(base::Reason::unsatisfied, base::Subject::wtns);
  }
  Attempt attempt;
  for (Share& share : attempt.shares) share = Share(w.size());
  RandomInBlocks blocks(random);
  for (std::size_t wire = 0; wire < w.size(); ++wire) {
    const Secret<Fr> rho(math::random_secret(blocks));
    Secret<Fr> value(Fr::from_standard(w.reveal()[wire]));
    for (Share& share : attempt.shares) {
      value.reveal_mutable() += rho.reveal();
      share.reveal_mutable()[wire] = value.reveal().to_standard();
    }
  }
  for (const math::Uint256& value : w.reveal().subspan(1, system.public_count())) {
    attempt.public_signals.push_back(Fr::from_standard(value));
  }
  return attempt;
}

base::Result<Proof> combine(const VerifyingKey& key, std::span<const Fr> public_signals,
                            const std::array<base::ByteView, kOperators>& answers,
                            base::Random& random) {
  const base::Error wrong{ErrorCode::data_loss, "the answers of the operators are wrong"};
  const auto read = read_answers(answers);
  if (!read) return wrong;
  const auto& [a, b, c] = read->reveal();
  if (!a.on_a_line() || !b.on_a_line()) return wrong;
  if (a.at_0().is_infinity() || b.at_0().is_infinity()) return wrong;
  const Proof proof = rerandomize({a.at_0(), b.at_0(), c.at_0()}, key.delta2, random);
  if (!verify(key, public_signals, proof).valid) return wrong;
  return proof;
}

}  // namespace zkp::prover::systems::groth16::private_proving::inline ZKP_CURVE
