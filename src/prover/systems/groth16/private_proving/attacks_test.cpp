// These tests attack careless clients (docs/PRIVATE_PROVING.md). Each attack first succeeds against
// a client that omits one safeguard, and then fails against the real client. The attacker is
// operator 1, who guesses the witness and wins by learning whether the guess is right. Attacks on
// the encryption are in cluster/input_seal/share_attacks_test.cpp.
#include <gtest/gtest.h>

#include "base/os/system_random.h"
#include "prover/math/pairing/pairing.h"
#include "prover/systems/groth16/private_proving/test_operators.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::prover::systems::groth16::private_proving {
namespace {

using base::Bytes;
using base::ErrorCode;
using math::G1;
using math::G2;

Fr value_at(const circom::Witness& vector, std::size_t wire) {
  return Fr::from_standard(vector.reveal()[wire]);
}

// Interpolates and blinds, without any check.
Proof careless_combine(const ProvingKey& key, const AnswerBytes& answers, const Fr& u,
                       const Fr& s) {
  const Proof p1 = points_of(answers[0]), p2 = points_of(answers[1]), p3 = points_of(answers[2]);
  const Fr three = Fr::from_u64(3);
  const auto g1 = [](const math::G1Affine& point) { return G1::from_affine(point); };
  const auto g2 = [](const math::G2Affine& point) { return G2::from_affine(point); };
  const G1 a = g1(p1.a) * three + g1(p2.a) * -three + p3.a;
  const G2 b = g2(p1.b) * three + g2(p2.b) * -three + p3.b;
  const G1 c = g1(p1.c) * three + g1(p2.c) * -three + p3.c;
  const G2 shifted_b = b + g2(key.verifying.delta2) * s;
  return {(a * u.inverse()).to_affine(), (shifted_b * u).to_affine(), (c + a * s).to_affine()};
}

// Returns the sum of each point times the value of its wire.
template <class Params>
math::JacobianPoint<Params> sum_of(const std::vector<math::AffinePoint<Params>>& points,
                                   const circom::Witness& w) {
  auto sum = math::JacobianPoint<Params>::infinity();
  for (std::size_t i = 0; i < points.size(); ++i) {
    sum = sum + math::JacobianPoint<Params>::from_affine(points[i]) * value_at(w, i);
  }
  return sum;
}

class Attacks : public testing::Test {
 protected:
  [[nodiscard]] bool valid(const Proof& proof) const {
    return verify(key_.verifying, attempt_.public_signals, proof).valid;
  }

  base::SystemRandom random_;
  const Instance truth_ = six_times_seven(), wrong_guess_ = two_times_21();
  const ProvingKey key_ = key_of(truth_.system);
  const Attempt attempt_ = attempt_of(truth_);
  const AnswerBytes answers_ = answers_to(key_, attempt_);
};

// The operator adds k delta to A_1 and k B to C_1, where B is computed from the guess. The proof
// stays valid exactly if the guess is right.
TEST_F(Attacks, NoLineCheck) {
  const auto attacked = [&](const circom::Witness& guess) {
    const Fr k = Fr::random(random_);
    Proof points = points_of(answers_[0]);
    points.a = (G1::from_affine(key_.delta1) * k + points.a).to_affine();
    points.c = ((sum_of(key_.b1, guess) + key_.beta1) * k + points.c).to_affine();
    return AnswerBytes{bytes_of(points), answers_[1], answers_[2]};
  };
  const auto careless = [&](const AnswerBytes& answers) {
    return valid(careless_combine(key_, answers, Fr::random(random_), Fr::random(random_)));
  };
  EXPECT_TRUE(careless(attacked(truth_.witness)));
  EXPECT_FALSE(careless(attacked(wrong_guess_.witness)));

  EXPECT_FALSE(combine(key_, attempt_, attacked(truth_.witness)).ok());
  EXPECT_FALSE(combine(key_, attempt_, attacked(wrong_guess_.witness)).ok());
}

// Answers in decimal text would have different lengths, which encryption does not hide. The
// operator derives the other operators' answers from the guess, and compares the lengths.
TEST_F(Attacks, MessageLengths) {
  const auto decimal_length = [](const Bytes& answer) {
    const auto& [a, b, c] = points_of(answer);
    std::size_t length = 0;
    for (const auto& x : {a.x, a.y, b.x.c0, b.x.c1, b.y.c0, b.y.c1, c.x, c.y}) {
      length += x.to_decimal().size();
    }
    return length;
  };
  constexpr int kTasks = 40;
  int told_apart = 0;
  for (int task = 0; task < kTasks; ++task) {
    const Attempt attempt = attempt_of(truth_);
    for (const std::uint64_t x : {2U, 3U}) {
      const Bytes real = answer_to(key_, attempt.shares[x - 1]);
      const auto guessed = [&](const Instance& guess) {
        return answer_to(key_, guessed_share(attempt.shares[0], guess.witness, x));
      };
      ASSERT_EQ(real, guessed(truth_));
      const Bytes wrong = guessed(wrong_guess_);
      told_apart += static_cast<int>(decimal_length(real) != decimal_length(wrong));
      EXPECT_EQ(real.size(), wrong.size());
    }
  }
  EXPECT_GT(told_apart, kTasks / 2);
  const auto bytes_of_share = [](const Attempt& attempt) {
    return write_share(attempt.shares[0]).size();
  };
  EXPECT_EQ(bytes_of_share(attempt_), bytes_of_share(attempt_of(wrong_guess_)));
}

// To save bandwidth, a careless client sends operator 1 only the seed of v_1, and takes u and s
// from the same generator. Then u times the published A is the unblinded A of the witness, which
// the operator can compare with the A of the guess.
TEST_F(Attacks, BlindingFromTheSeedOfAShare) {
  const auto recognises = [&](const Proof& published, const Fr& u, const circom::Witness& guess) {
    return G1::from_affine(published.a) * u == sum_of(key_.a, guess) + key_.verifying.alpha1;
  };
  constexpr std::uint64_t kSeed = 12345;
  const auto u_and_s_after_share = [&] {
    base::SeededRandom generator(kSeed);
    // These draws are v_1.
    for (std::size_t i = 0; i < truth_.witness.size(); ++i) Fr::random(generator);
    const Fr u = Fr::random(generator);
    return std::pair(u, Fr::random(generator));
  };
  const auto [u, s] = u_and_s_after_share();
  const Proof careless = careless_combine(key_, answers_, u, s);
  ASSERT_TRUE(valid(careless));
  EXPECT_TRUE(recognises(careless, u_and_s_after_share().first, truth_.witness));
  EXPECT_FALSE(recognises(careless, u_and_s_after_share().first, wrong_guess_.witness));

  // From the real client, the operator knows only v_1, and rho if the guess is right.
  const Proof proof = combine(key_, attempt_, answers_).value();
  const Share& v_1 = attempt_.shares[0];
  for (std::size_t wire = 0; wire < v_1.size(); ++wire) {
    const Fr v = value_at(v_1, wire), rho = v - value_at(truth_.witness, wire);
    EXPECT_FALSE(recognises(proof, v, truth_.witness));
    EXPECT_FALSE(recognises(proof, rho, truth_.witness));
  }
}

// With the same rho, the shares of two witnesses differ by as much as the witnesses.
TEST_F(Attacks, TheSameRandomVectorTwice) {
  const auto difference_is_visible = [&](const Attempt& first, const Attempt& second) {
    bool visible = true;
    for (std::size_t wire = 0; wire < truth_.witness.size(); ++wire) {
      const Fr difference = value_at(truth_.witness, wire) - value_at(wrong_guess_.witness, wire);
      visible = visible &&
                value_at(first.shares[0], wire) - value_at(second.shares[0], wire) == difference;
    }
    return visible;
  };
  const auto careless = [](const Instance& instance) {
    base::SeededRandom repeated(1);
    return split(instance.system, instance.witness, repeated).value();
  };
  EXPECT_TRUE(difference_is_visible(careless(truth_), careless(wrong_guess_)));
  EXPECT_FALSE(difference_is_visible(attempt_of(truth_), attempt_of(wrong_guess_)));
}

// Somebody who provides some of the inputs can choose them so that the witness satisfies the
// circuit only for certain values of the other inputs. A client that does not check sends shares
// anyway. It then gets wrong answers from honest operators, and they see it retry.
TEST_F(Attacks, AWitnessThatDoesNotSatisfyTheCircuit) {
  auto false_witness = circom::Witness::copy_of(truth_.witness.reveal());
  false_witness.reveal_mutable()[2] = {5, 0, 0, 0};  // The witness now claims that 5 * 7 = 42.
  circom::ConstraintSystem unchecked = truth_.system;
  unchecked.a = unchecked.b = unchecked.c = {};
  const Attempt careless = split(unchecked, false_witness, random_).value();
  EXPECT_EQ(code_of(combine(key_, careless, answers_to(key_, careless))), ErrorCode::data_loss);

  const auto attempt = split(truth_.system, false_witness, random_);
  ASSERT_EQ(code_of(attempt), ErrorCode::failed_precondition);
  EXPECT_EQ(attempt.error().message, "the witness does not satisfy the circuit's constraints");
}

// A careless client publishes or reports an invalid proof. The operator has added D to A_1, which
// adds 3 D to A. The two sides of the verifier's equation then differ by e(3 D, B), where B is the
// unblinded B of the witness.
TEST_F(Attacks, ARejectedProofLeavesTheClient) {
  const G1 d = G1::from_affine(math::g1_generator()) * Fr::random(random_);
  Proof points = points_of(answers_[0]);
  points.a = (d + points.a).to_affine();
  const AnswerBytes attacked{bytes_of(points), answers_[1], answers_[2]};

  const Proof rejected = careless_combine(key_, attacked, Fr::random(random_), Fr::random(random_));
  ASSERT_FALSE(valid(rejected));
  const auto recognises = [&](const circom::Witness& guess) {
    const VerifyingKey& vk = key_.verifying;
    const G1 signals = G1::from_affine(vk.ic[1]) * attempt_.public_signals[0] + vk.ic[0];
    const G2 b = sum_of(key_.b2, guess) + vk.beta2;
    const std::array<math::PointPair, 5> pairs{
        {{rejected.a, rejected.b},
         {-vk.alpha1, vk.beta2},
         {-signals.to_affine(), vk.gamma2},
         {-rejected.c, vk.delta2},
         {-(d * Fr::from_u64(3)).to_affine(), b.to_affine()}}};
    return math::pairing_product(pairs) == math::Fq12::one();
  };
  EXPECT_TRUE(recognises(truth_.witness));
  EXPECT_FALSE(recognises(wrong_guess_.witness));

  // The real client returns only an error, whose text is the same for all checks (client_test.cpp).
  EXPECT_EQ(code_of(combine(key_, attempt_, attacked)), ErrorCode::data_loss);
}

}  // namespace
}  // namespace zkp::prover::systems::groth16::private_proving
