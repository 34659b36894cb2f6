#include "prover/systems/groth16/prove.h"

#include <thread>

#include <gtest/gtest.h>
#include <tbb/task_arena.h>

#include "prover/math/points/testing_points.h"
#include "prover/systems/groth16/key_shape.h"
#include "prover/systems/groth16/setup.h"
#include "prover/systems/groth16/synthetic.h"
#include "prover/systems/groth16/test_circuits.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::prover::systems::groth16 {
namespace {

using base::ErrorCode;

// Tests try this many random systems, each with its own setup.
constexpr std::uint64_t kRounds = 10;

Proof proof_of(const ProvingKey& key, const circom::Witness& witness, std::uint64_t seed = 1) {
  base::SeededRandom random(seed);
  const auto proof = prove_at_once(key, witness, {.kernels = kernels(), .random = random});
  ZKP_ASSERT(proof.ok());
  return *proof;
}

bool proves(const ProvingKey& key, const circom::Witness& witness) {
  const auto signals = public_signals_of(key, witness);
  return signals.ok() && verify(key.verifying, *signals, proof_of(key, witness)).valid;
}

TEST(Prove, ProvesAProduct) {
  const Instance made = multiplication(6, 7);
  EXPECT_TRUE(proves(key_of(made.system), made.witness));
}

TEST(Prove, ProvesAnySatisfiedSystem) {
  for (std::uint64_t seed = 1; seed <= kRounds; ++seed) {
    const Instance made = random_instance(seed, static_cast<std::uint32_t>(1 + seed % 40),
                                          static_cast<std::uint32_t>(seed % 4));
    ASSERT_TRUE(circom::check_satisfied(made.system, made.witness).ok());
    EXPECT_TRUE(proves(key_of(made.system, seed), made.witness));
  }
}

TEST(Prove, ProvesASystemWithoutPrivateWires) {
  const circom::ConstraintSystem system = without_private_wires();
  const ProvingKey key = key_of(system);
  EXPECT_TRUE(proves(key, witness_of(std::array{Fr::one(), Fr::one()})));
  EXPECT_FALSE(proves(key, witness_of(std::array{Fr::one(), Fr::from_u64(2)})));
}

// The circuit has more constraints than fit into one leaf of an NTT or one chunk of rows.
TEST(Prove, ProvesALongChain) {
  const SyntheticCircuit made = synthetic_circuit(5000, 1);
  EXPECT_TRUE(proves(key_of(made.system), made.witness));
}

TEST(Prove, AnUnsatisfiedWitnessProvesNothing) {
  const Instance made = random_instance(11, 12, 2);
  const ProvingKey key = key_of(made.system);
  for (std::size_t wire = 1; wire < made.witness.size(); ++wire) {
    auto changed = circom::Witness::copy_of(made.witness.reveal());
    changed.reveal_mutable()[wire][0] ^= 1;
    if (circom::check_satisfied(made.system, changed).ok()) continue;  // The wire is unused.
    EXPECT_FALSE(proves(key, changed)) << wire;
  }
  EXPECT_TRUE(proves(key, made.witness));
}

TEST(Prove, RefusesWitnessesOfAnotherCircuit) {
  const Instance made = multiplication(6, 7);
  const ProvingKey key = key_of(made.system);
  base::SeededRandom random(1);
  const Job options{.kernels = kernels(), .random = random};
  const auto values = made.witness.reveal();
  const auto shorter = circom::Witness::copy_of(values.first(3));
  EXPECT_EQ(code_of(prove_at_once(key, shorter, options)), ErrorCode::invalid_argument);
  EXPECT_EQ(code_of(public_signals_of(key, shorter)), ErrorCode::invalid_argument);
  EXPECT_EQ(code_of(prove_at_once(key, circom::Witness(), options)), ErrorCode::invalid_argument);
  auto two = circom::Witness::copy_of(values);
  two.reveal_mutable()[0] = {2, 0, 0, 0};
  EXPECT_EQ(code_of(prove_at_once(key, two, options)), ErrorCode::invalid_argument);
  auto unreduced = circom::Witness::copy_of(values);
  unreduced.reveal_mutable()[3] = Fr::kModulus;
  EXPECT_EQ(code_of(prove_at_once(key, unreduced, options)), ErrorCode::invalid_argument);
}

TEST(Prove, PublicSignalsAreTheWitnessesFirstValues) {
  const Instance made = multiplication(6, 7);
  EXPECT_EQ(*public_signals_of(key_of(made.system), made.witness),
            std::vector<Fr>{Fr::from_u64(42)});
}

TEST(Prove, TwoProofsOfOneStatementDiffer) {
  const Instance made = multiplication(6, 7);
  const ProvingKey key = key_of(made.system);
  const Proof first = proof_of(key, made.witness, 1);
  const Proof second = proof_of(key, made.witness, 2);
  EXPECT_NE(first.a, second.a);
  EXPECT_NE(first.b, second.b);
  EXPECT_NE(first.c, second.c);
}

Fr sum_over(const base::SecretVector<Fr>& scalars, const circom::Witness& witness,
            std::size_t first, std::size_t end) {
  Fr sum;
  for (std::size_t wire = first; wire < end; ++wire) {
    sum += scalars.reveal()[wire] * Fr::from_standard(witness.reveal()[wire]);
  }
  return sum;
}

// Evaluates Groth 2016, section 3.2, in the exponent. A and B follow their definitions, and C is
// the only scalar for which A B = alpha beta + (public part) + C delta.
TEST(Prove, EqualsTheDefinitionForKnownSecrets) {
  for (std::uint64_t seed = 1; seed <= kRounds; ++seed) {
    const Instance made = random_instance(seed, 15, 2);
    const auto trapdoor = random_trapdoor(seed);
    const auto& [tau, alpha, beta, delta] = trapdoor.reveal();
    base::SeededRandom random(seed);
    const auto key =
        setup_with_trapdoor(made.system, trapdoor, {.kernels = kernels(), .random = random});
    ASSERT_TRUE(key.ok());
    const Blinding blinding{Fr::random(random), Fr::random(random)};
    const auto proof = prove_at_once(*key, made.witness, {.kernels = kernels(), .random = random},
                                     {.fixed_blinding = &blinding});
    ASSERT_TRUE(proof.ok());

    const KeyScalars scalars =
        key_scalars(made.system, key->domain_log2, trapdoor.reveal(), kernels());
    const std::size_t wires = made.witness.size();
    const Fr a = alpha + sum_over(scalars.a, made.witness, 0, wires) + blinding.r * delta;
    const Fr b = beta + sum_over(scalars.b, made.witness, 0, wires) + blinding.s * delta;
    const Fr c = (a * b - alpha * beta - sum_over(scalars.c, made.witness, 0, 3)) * delta.inverse();
    EXPECT_EQ(proof->a, (math::G1::from_affine(math::g1_generator()) * a).to_affine());
    EXPECT_EQ(proof->b, (math::G2::from_affine(math::g2_generator()) * b).to_affine());
    EXPECT_EQ(proof->c, (math::G1::from_affine(math::g1_generator()) * c).to_affine());
  }
}

TEST(Prove, NeedsNoPointOfB1) {
  const Instance made = random_instance(5, 15, 2);
  ProvingKey key = key_of(made.system);
  std::ranges::fill(key.b1, math::g1_generator());
  EXPECT_TRUE(proves(key, made.witness));
}

TEST(Prove, BlindsWithTwoFactorsFromItsRandomness) {
  const Instance made = random_instance(6, 15, 2);
  const ProvingKey key = key_of(made.system);
  base::SeededRandom random(1), same(1);
  const Proof plain =
      prove_share(key, made.witness, {.kernels = kernels(), .random = random}).value().reveal();
  const Fr s = Fr::random(same), u = Fr::random(same);
  const auto a = math::G1::from_affine(plain.a);
  const auto b = math::G2::from_affine(key.verifying.delta2) * s + plain.b;
  EXPECT_EQ(
      proof_of(key, made.witness, 1),
      (Proof{(a * u.inverse()).to_affine(), (b * u).to_affine(), (a * s + plain.c).to_affine()}));
}

// The maker of a key can choose alpha so that A is infinity for a guessed witness.
TEST(Prove, HidesAnAThatIsInfinity) {
  const Instance made = random_instance(7, 15, 2);
  auto trapdoor = random_trapdoor(7);
  const KeyScalars scalars =
      key_scalars(made.system, *domain_log2_of(made.system), trapdoor.reveal(), kernels());
  trapdoor.reveal_mutable().alpha = -sum_over(scalars.a, made.witness, 0, made.witness.size());
  base::SeededRandom random(1);
  const ProvingKey key = setup_with_trapdoor(made.system, trapdoor, {kernels(), random}).value();
  ASSERT_TRUE(prove_share(key, made.witness, {kernels(), random})->reveal().a.is_infinity());
  EXPECT_TRUE(proves(key, made.witness));

  base::SeededRandom same(2);
  const Blinding drawn{Fr::random(same), Fr::random(same)};
  EXPECT_EQ(proof_of(key, made.witness, 2),
            prove_at_once(key, made.witness, {.kernels = kernels(), .random = random},
                          {.fixed_blinding = &drawn})
                .value());
}

// A multiplication by u could remove the part of B that is outside of G2.
TEST(Prove, DoesNotMultiplyABOutsideOfG2) {
  const Instance made = multiplication(6, 7);
  ProvingKey key = key_of(made.system);
  base::SeededRandom random(1);
  key.b2[3] = math::curve_point(random);
  const auto prove = [&] {
    base::SeededRandom same(2);
    return prove_at_once(key, made.witness, {kernels(), same}).value();
  };
  const Proof proof = prove();
  EXPECT_FALSE(math::is_in_subgroup(proof.b));
  key.b1[0] = key.delta1;
  EXPECT_NE(prove(), proof) << "Groth's own blinding, which alone reads B in G1, was not used";
}

TEST(Prove, IsTheSameOnAnyNumberOfThreads) {
  const SyntheticCircuit made = synthetic_circuit(3000, 2);
  const ProvingKey key = key_of(made.system);
  const Blinding blinding{Fr::from_u64(3), Fr::from_u64(4)};
  base::SeededRandom random(1);
  std::vector<Proof> proofs;
  for (const int threads : {1, 2, 4}) {
    tbb::task_arena(threads).execute([&] {
      const auto proof = prove_at_once(key, made.witness, {.kernels = kernels(), .random = random},
                                       {.fixed_blinding = &blinding});
      ASSERT_TRUE(proof.ok());
      proofs.push_back(*proof);
    });
  }
  EXPECT_EQ(proofs[0], proofs[1]);
  EXPECT_EQ(proofs[0], proofs[2]);
}

// Three shares are on a line with the witness, and so are A and B of their answers. C is quadratic.
// See docs/PRIVATE_PROVING.md.
TEST(ProveShare, AnswersDetermineThoseOfTheWitness) {
  const SyntheticCircuit made = synthetic_circuit(3000, 2);
  const ProvingKey key = key_of(made.system);
  base::SeededRandom random(1);
  const Job options{.kernels = kernels(), .random = random};
  std::vector<Fr> rho;
  while (rho.size() < made.witness.size()) rho.push_back(Fr::random(random));
  const auto answer = [&](std::uint64_t x) {
    circom::Witness share(rho.size());
    for (std::size_t i = 0; i < rho.size(); ++i) {
      const Fr w = Fr::from_standard(made.witness.reveal()[i]);
      share.reveal_mutable()[i] = (w + rho[i] * Fr::from_u64(x)).to_standard();
    }
    return prove_share(key, share, options).value().reveal();
  };
  const Proof p0 = answer(0), p1 = answer(1), p2 = answer(2), p3 = answer(3);
  const Fr three = Fr::from_u64(3);
  const auto at_zero = [&](const auto& y1, const auto& y2, const auto& y3) {
    return (y1 * three + y2 * -three + y3).to_affine();
  };
  using math::G1, math::G2;
  const auto g1 = [](const G1Affine& point) { return G1::from_affine(point); };
  const auto g2 = [](const G2Affine& point) { return G2::from_affine(point); };
  EXPECT_EQ(g1(p1.a) + p3.a, g1(p2.a).doubled());
  EXPECT_EQ(g2(p1.b) + p3.b, g2(p2.b).doubled());
  EXPECT_EQ(at_zero(g1(p1.a), g1(p2.a), g1(p3.a)), p0.a);
  EXPECT_EQ(at_zero(g2(p1.b), g2(p2.b), g2(p3.b)), p0.b);
  EXPECT_EQ(at_zero(g1(p1.c), g1(p2.c), g1(p3.c)), p0.c);

  const Blinding none{};
  EXPECT_EQ(p0, prove_at_once(key, made.witness, {.kernels = kernels(), .random = random},
                              {.fixed_blinding = &none})
                    .value());
  EXPECT_TRUE(verify(key.verifying, *public_signals_of(key, made.witness), p0).valid);
}

TEST(ProveShare, RefusesSharesOfAnotherCircuit) {
  const Instance made = multiplication(6, 7);
  const ProvingKey key = key_of(made.system);
  base::SeededRandom random(1);
  const Job options{.kernels = kernels(), .random = random};
  EXPECT_EQ(code_of(prove_share(key, circom::Witness(3), options)), ErrorCode::invalid_argument);
  EXPECT_TRUE(prove_share(key, circom::Witness(4), options).ok());
  circom::Witness unreduced(4);
  unreduced.reveal_mutable()[0] = Fr::kModulus;
  EXPECT_EQ(code_of(prove_share(key, unreduced, options)), ErrorCode::invalid_argument);
}

TEST(ProveShare, ReportsProgressAndStops) {
  const SyntheticCircuit made = synthetic_circuit(3000, 2);
  const ProvingKey key = key_of(made.system);
  base::SeededRandom random(1);
  double last = 0;
  const Progress listener = [&](double fraction, const char*) {
    EXPECT_GE(fraction, last);
    last = fraction;
  };
  const Job options{.kernels = kernels(), .random = random, .progress = listener};
  ASSERT_TRUE(prove_share(key, made.witness, options).ok());
  EXPECT_DOUBLE_EQ(last, 1);
  std::stop_source source;
  const Progress stop_at_once = [&](double, const char*) { source.request_stop(); };
  tbb::task_arena(1).execute([&] {
    EXPECT_EQ(code_of(prove_share(key, made.witness,
                                  {.kernels = kernels(),
                                   .random = random,
                                   .stop = source.get_token(),
                                   .progress = stop_at_once})),
              ErrorCode::cancelled);
  });
}

TEST(Prove, ReportsProgressUpToOne) {
  const Instance made = random_instance(3, 100, 1);
  double last = 0;
  bool rises = true;
  base::SeededRandom random(1);
  const Progress listener = [&](double fraction, const char*) {
    rises = rises && fraction > last;
    last = fraction;
  };
  ASSERT_TRUE(prove_at_once(key_of(made.system), made.witness,
                            {.kernels = kernels(), .random = random, .progress = listener})
                  .ok());
  EXPECT_TRUE(rises);
  EXPECT_DOUBLE_EQ(last, 1);
}

TEST(Prove, StopsWhenAsked) {
  const SyntheticCircuit made = synthetic_circuit(3000, 2);
  const ProvingKey key = key_of(made.system);
  base::SeededRandom random(1);
  std::stop_source before;
  before.request_stop();
  EXPECT_EQ(
      code_of(prove_at_once(key, made.witness,
                            {.kernels = kernels(), .random = random, .stop = before.get_token()})),
      ErrorCode::cancelled);
  std::stop_source source;
  const Progress stop_at_once = [&](double, const char*) { source.request_stop(); };
  tbb::task_arena(1).execute([&] {
    EXPECT_EQ(code_of(prove_at_once(key, made.witness,
                                    {.kernels = kernels(),
                                     .random = random,
                                     .stop = source.get_token(),
                                     .progress = stop_at_once})),
              ErrorCode::cancelled);
  });
}

// A mapped file can change after it was checked.
TEST(Prove, RefusesTermsOutsideOfTheMatrices) {
  const SyntheticCircuit made = synthetic_circuit(20, 2);
  const ProvingKey key = key_of(made.system);
  base::SeededRandom random(1);
  for (std::uint32_t KeyTerm::* const member : {&KeyTerm::matrix, &KeyTerm::wire}) {
    ProvingKey changed = key;
    changed.terms[5].*member = 1000;
    EXPECT_EQ(
        code_of(prove_at_once(changed, made.witness, {.kernels = kernels(), .random = random})),
        ErrorCode::data_loss);
  }
}

TEST(PredictedMemory, HoldsTheKeyAndTheWitness) {
  const SyntheticCircuit made = synthetic_circuit(3000, 2);
  const ProvingKey key = key_of(made.system);
  const std::size_t terms = key.terms.size();
  const std::size_t held =
      (key.a.size() + key.b1.size() + key.c.size() + key.h.size()) * sizeof(G1Affine) +
      key.b2.size() * sizeof(G2Affine) + terms * sizeof(KeyTerm) +
      made.witness.size() * sizeof(math::Uint256);
  KeySizes sizes{key.wire_count, key.public_count, key.domain_size(), terms};
  const std::uint64_t predicted = predicted_memory_bytes(sizes, 1);
  EXPECT_GT(predicted, held);
  sizes.coefficient_count += 1000;
  EXPECT_EQ(predicted_memory_bytes(sizes, 1), predicted + 1000 * sizeof(KeyTerm));
  EXPECT_GT(predicted_memory_bytes(sizes, 2), predicted_memory_bytes(sizes, 1));
  // Each further thread adds only its buffers.
  EXPECT_LE(predicted_memory_bytes(sizes, 100), predicted_memory_bytes(sizes, 10) + 90 * (5 << 20));
}

// Whenever the stop request arrives, the result is a valid proof or `cancelled`.
TEST(Prove, MayBeStoppedFromAnotherThread) {
  const Instance made = random_instance(4, 200, 1);
  const ProvingKey key = key_of(made.system);
  const auto signals = *public_signals_of(key, made.witness);
  base::SeededRandom random(1);
  for (int round = 0; round < 10; ++round) {
    std::stop_source source;
    std::jthread stopper([&] { source.request_stop(); });
    const auto proof = prove_at_once(
        key, made.witness, {.kernels = kernels(), .random = random, .stop = source.get_token()});
    if (proof.ok()) {
      EXPECT_TRUE(verify(key.verifying, signals, *proof).valid);
    } else {
      EXPECT_EQ(code_of(proof), ErrorCode::cancelled);
    }
  }
}

}  // namespace
}  // namespace zkp::prover::systems::groth16
