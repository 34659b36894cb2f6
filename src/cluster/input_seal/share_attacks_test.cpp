// Tests attacks on the encryption and the keys of private proving (docs/PRIVATE_PROVING.md). Each
// attack first succeeds against a careless client or operator that omits one defence, and then
// fails against this code. Attacks on the mathematics are in
// prover/systems/groth16/private_proving/attacks_test.cpp.
#include <gtest/gtest.h>

#include "base/os/system_random.h"
#include "cluster/input_seal/test_keys.h"
#include "prover/systems/groth16/at_once.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/private_proving/test_operators.h"

namespace zkp::cluster {
namespace {

namespace groth16 = prover::systems::groth16;

using base::Bytes;
using groth16::Fr;
using groth16::Instance;
using groth16::ProvingKey;
using groth16::private_proving::Attempt;
using groth16::private_proving::kOperators;
using groth16::private_proving::Share;
namespace proving = prover::systems::groth16::private_proving;

constexpr base::Time kNow{};
constexpr ShareHeader kHeader{.attempt = {1}, .expires_s = 60};

base::Sha256Digest digest_of(const ProvingKey& key) {
  return base::sha256(groth16::write_zkey(key));
}

using Answers = std::array<Bytes, kOperators>;

class ShareAttacks : public testing::Test {
 protected:
  // Encrypts the shares of an attempt for operators that should have this key.
  std::array<SealedShare, kOperators> close(const Attempt& attempt, const ProvingKey& key) {
    const auto close_one = [&](std::size_t i) {
      const base::SecretBytes share = proving::write_share(attempt.shares[i]);
      return operators_[i]
          .seal()
          .encrypt_share(kHeader, digest_of(key), share.reveal(), random_)
          .value();
    };
    return {close_one(0), close_one(1), close_one(2)};
  }

  // Returns the encrypted answer of an honest operator that has this key.
  base::Result<Bytes> answer(std::size_t i, const SealedShare& sealed, const ProvingKey& key) {
    ZKP_TRY(const OpenedShare opened, operators_[i].open_share(digest_of(key), sealed.bytes, kNow));
    const Share share = proving::read_share(opened.share.reveal()).value();
    return base::hpke_seal_reply(opened.answer_key, proving::answer_to(key, share), random_);
  }

  // Returns whether the client accepts the answers. It opens each only with its operator's key.
  bool accepts(const Attempt& attempt, const std::array<SealedShare, kOperators>& sealed,
               const Answers& answers) {
    Answers plain;
    for (std::size_t i = 0; i < kOperators; ++i) {
      const auto opened = base::hpke_open_reply(sealed[i].answer_key, answers[i]);
      if (!opened.ok()) return false;
      plain[i].assign(opened->reveal().begin(), opened->reveal().end());
    }
    return proving::combine(key_, attempt, plain).ok();
  }

  // Works like accepts(), but lets any key of the attempt open any answer.
  bool careless_accepts(const Attempt& attempt, const std::array<SealedShare, kOperators>& sealed,
                        const Answers& answers) {
    Answers plain;
    for (std::size_t i = 0; i < kOperators; ++i) {
      for (const SealedShare& share : sealed) {
        const auto opened = base::hpke_open_reply(share.answer_key, answers[i]);
        if (opened.ok()) plain[i].assign(opened->reveal().begin(), opened->reveal().end());
      }
    }
    return proving::combine(key_, attempt, plain).ok();
  }

  base::SystemRandom random_;
  const std::array<InputKeys, kOperators> operators_{test_input_keys(1), test_input_keys(2),
                                                     test_input_keys(3)};
  const Instance truth_ = proving::six_times_seven(), wrong_guess_ = proving::two_times_21();
  const ProvingKey key_ = groth16::key_of(truth_.system);
  const Attempt attempt_ = proving::attempt_of(truth_);
  const std::array<SealedShare, kOperators> sealed_ = close(attempt_, key_);
};

TEST_F(ShareAttacks, HonestOperatorsAreAccepted) {
  const Answers answers{answer(0, sealed_[0], key_).value(), answer(1, sealed_[1], key_).value(),
                        answer(2, sealed_[2], key_).value()};
  EXPECT_TRUE(accepts(attempt_, sealed_, answers));
}

// Operator 1 and an attacker on the network replace the answer of operator 2 with one that they
// derive from a guess of the witness. A careless client accepts it exactly if the guess is right.
TEST_F(ShareAttacks, ForgedAnswerOfAnotherOperator) {
  const OpenedShare own = operators_[0].open_share(digest_of(key_), sealed_[0].bytes, kNow).value();
  const auto attacked = [&](const Instance& guess) {
    const Share v_2 = proving::guessed_share(attempt_.shares[0], guess.witness, 2);
    const Bytes forged = proving::answer_to(key_, v_2);
    return Answers{answer(0, sealed_[0], key_).value(),
                   base::hpke_seal_reply(own.answer_key, forged, random_),
                   answer(2, sealed_[2], key_).value()};
  };
  EXPECT_TRUE(careless_accepts(attempt_, sealed_, attacked(truth_)));
  EXPECT_FALSE(careless_accepts(attempt_, sealed_, attacked(wrong_guess_)));

  EXPECT_FALSE(accepts(attempt_, sealed_, attacked(truth_)));
  EXPECT_FALSE(accepts(attempt_, sealed_, attacked(wrong_guess_)));
}

// The same attackers send a published proof as all three answers. A careless client accepts it
// exactly if it proves the same statement, which reveals the client's public signals.
TEST_F(ShareAttacks, PublishedProofAsAllAnswers) {
  const OpenedShare own = operators_[0].open_share(digest_of(key_), sealed_[0].bytes, kNow).value();
  const auto attacked = [&](const Instance& published) {
    const auto proof = groth16::prove_at_once(key_, published.witness,
                                              {.kernels = groth16::kernels(), .random = random_});
    const Bytes answer =
        base::hpke_seal_reply(own.answer_key, proving::bytes_of(proof.value()), random_);
    return Answers{answer, answer, answer};
  };
  const Instance other = groth16::multiplication(3, 5);
  EXPECT_TRUE(careless_accepts(attempt_, sealed_, attacked(truth_)));
  EXPECT_FALSE(careless_accepts(attempt_, sealed_, attacked(other)));

  EXPECT_FALSE(accepts(attempt_, sealed_, attacked(truth_)));
  EXPECT_FALSE(accepts(attempt_, sealed_, attacked(other)));
}

// An answer depends only on the share. If operator 2 shows a digest of its answer, for example in a
// receipt or a log, operator 1 can compare it with the digest for a guessed witness.
TEST_F(ShareAttacks, DigestsOfAnswersInClearText) {
  const auto recognises = [&](const base::Sha256Digest& shown, const Instance& guess) {
    const Share v_2 = proving::guessed_share(attempt_.shares[0], guess.witness, 2);
    return shown == base::sha256(proving::answer_to(key_, v_2));
  };
  const auto careless = base::sha256(proving::answer_to(key_, attempt_.shares[1]));
  EXPECT_TRUE(recognises(careless, truth_));
  EXPECT_FALSE(recognises(careless, wrong_guess_));

  // Only encrypted answers leave an operator, and two answers to the same share differ.
  const Bytes first = answer(1, sealed_[1], key_).value();
  EXPECT_FALSE(recognises(base::sha256(first), truth_));
  EXPECT_NE(first, answer(1, sealed_[1], key_).value());
}

// The operators are honest, but an attacker has given all of them a key with one changed point.
// Proofs then fail exactly if the wire of that point has a value other than 0.
TEST_F(ShareAttacks, ModifiedProvingKey) {
  constexpr std::size_t kWire = 2;  // Wire 2 is x in x * y = 0.
  ProvingKey modified = key_;
  modified.a[kWire] =
      (prover::math::G1::from_affine(key_.a[kWire]) + prover::math::g1_generator()).to_affine();
  const auto accepts_with = [&](const Instance& instance, const ProvingKey& expected) {
    const Attempt attempt = proving::attempt_of(instance);
    const auto sealed = close(attempt, expected);
    Answers answers;
    for (std::size_t i = 0; i < kOperators; ++i) {
      auto answered = answer(i, sealed[i], modified);
      if (!answered.ok()) return false;
      answers[i] = *std::move(answered);
    }
    return accepts(attempt, sealed, answers);
  };
  const Instance zero = groth16::multiplication(0, 5);
  const Instance not_zero = groth16::multiplication(5, 0);
  // A careless client encrypts for whatever key the operators have.
  EXPECT_TRUE(accepts_with(zero, modified));
  EXPECT_FALSE(accepts_with(not_zero, modified));

  EXPECT_FALSE(accepts_with(zero, key_));
  EXPECT_FALSE(accepts_with(not_zero, key_));
}

class Zeros final : public base::Random {
 public:
  void fill(std::span<std::uint8_t> out) override { std::ranges::fill(out, std::uint8_t{0}); }
};

// After a retry, an operator answers the same message twice. If the key and the nonce repeat, the
// XOR of the ciphertexts equals the XOR of the answers, whose receipts differ.
TEST_F(ShareAttacks, TheSameAnswerKeyAndNonceTwice) {
  const OpenedShare opened =
      operators_[0].open_share(digest_of(key_), sealed_[0].bytes, kNow).value();
  const std::string first = "answer and receipt 1", second = "answer and receipt 2";
  const auto difference = [](base::ByteView a, base::ByteView b) {
    Bytes bytes;
    for (std::size_t i = 0; i < a.size(); ++i) bytes.push_back(a[i] ^ b[i]);
    return bytes;
  };
  const auto leaks = [&](base::Random& random) {
    const auto close_text = [&](const std::string& text) {
      const Bytes sealed = base::hpke_seal_reply(opened.answer_key, base::as_bytes(text), random);
      return Bytes(sealed.begin() + 32, sealed.end() - 16);
    };
    return difference(close_text(first), close_text(second)) ==
           difference(base::as_bytes(first), base::as_bytes(second));
  };
  Zeros careless;
  EXPECT_TRUE(leaks(careless));
  EXPECT_FALSE(leaks(random_));
}

// Two shares of one attempt reveal the witness: w = 2 v_1 - v_2. A careless client sends v_1 to
// operator 2 when operator 1 does not answer, or to show that operator 1 has cheated.
TEST_F(ShareAttacks, AShareForASecondOperator) {
  const auto reveal_witness = [&](const Share& v_1, const Share& v_2) {
    for (std::size_t wire = 0; wire < v_1.size(); ++wire) {
      const Fr w =
          Fr::from_standard(v_1.reveal()[wire]).doubled() - Fr::from_standard(v_2.reveal()[wire]);
      if (w.to_standard() != truth_.witness.reveal()[wire]) return false;
    }
    return true;
  };
  EXPECT_TRUE(reveal_witness(attempt_.shares[0], attempt_.shares[1]));

  // Operator 2 cannot open the share of operator 1. A new attempt has other shares.
  EXPECT_FALSE(operators_[1].open_share(digest_of(key_), sealed_[0].bytes, kNow).ok());
  const Attempt repeated = proving::attempt_of(truth_);
  EXPECT_FALSE(reveal_witness(repeated.shares[0], attempt_.shares[1]));
}

// An attacker records the shares, and later steals all keys that the operators still have. A
// careless operator only adds a new key, while a careful one also destroys the old key.
TEST_F(ShareAttacks, RecordedSharesAndKeysThatAreStolenLater) {
  const auto opens = [&](std::vector<std::uint8_t> stolen) {
    std::vector<base::SecretBytes> keys;
    for (const std::uint8_t key : stolen) keys.emplace_back(Bytes(base::kHpkeKeyBytes, key));
    return InputKeys(std::move(keys)).open_share(digest_of(key_), sealed_[0].bytes, kNow).ok();
  };
  constexpr std::uint8_t kOld = 1, kNew = 101;
  EXPECT_TRUE(opens({kNew, kOld}));
  EXPECT_FALSE(opens({kNew}));
}

}  // namespace
}  // namespace zkp::cluster
