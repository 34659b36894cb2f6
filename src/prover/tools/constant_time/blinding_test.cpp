// These tests follow the blinding factors of each proof system from their bytes to the proof.
#include "prover/systems/fflonk/fflonk.h"
#include "prover/systems/groth16/private_proving/test_operators.h"
#include "prover/systems/groth16/verify.h"
#include "prover/systems/plonk/plonk.h"
#include "prover/systems/stepwise.h"
#include "prover/tools/constant_time/test_circuit.h"
#include "prover/tools/constant_time/test_watch.h"

namespace zkp::prover::tools::constant_time::blinding_test {
namespace {

namespace systems = prover::systems;
namespace private_proving = groth16::private_proving;
using math::Fr;
using math::G1;
using math::G2;

class Groth16 : public ::testing::Test {
 protected:
  static const groth16::ProvingKey& key() {
    static const groth16::ProvingKey kKey = groth16::key_of(circuit().system);
    return kKey;
  }
  void TearDown() override { watch.expect_no_leak(sizeof(groth16::Proof)); }

  Watch watch;
  SecretRandom random;
  const prover::Job job{groth16::kernels(), random};
};

TEST_F(Groth16, ProofLeaksNoBlindingFactor) {
  const auto proof = groth16::prove_at_once(key(), circuit().witness, job).value();
  EXPECT_TRUE(groth16::verify(key().verifying, std::array{Fr::from_u64(42)}, proof).valid);
}

TEST_F(Groth16, ProofWhoseAIsInfinityLeaksNoBlindingFactor) {
  groth16::ProvingKey forged = groth16::key_of(circuit().system);
  forged.verifying.alpha1 = {};
  std::ranges::fill(forged.a, math::G1Affine{});
  EXPECT_FALSE(groth16::prove_at_once(forged, circuit().witness, job).value().a.is_infinity());
}

TEST_F(Groth16, BothFormsHideThePointsTooAndFollowTheirFormulas) {
  base::SeededRandom same(kSeed);
  const Fr s = Fr::random(same), u = Fr::random(same);
  const G1 a = G1::from_affine(math::g1_generator()).doubled(), c = a.doubled();
  const G2 b = G2::from_affine(math::g2_generator()).doubled();
  const G2 blinded_b = b + G2::from_affine(key().verifying.delta2) * s;
  groth16::Unblinded points{a, b, c};
  mark_secret(std::span(&points, 1));
  groth16::Proof proof = groth16::rerandomize(points, key().verifying.delta2, random);
  EXPECT_TRUE(proof.a == (a * u.inverse()).to_affine());
  EXPECT_TRUE(proof.b == (blinded_b * u).to_affine());
  EXPECT_TRUE(proof.c == (c + a * s).to_affine());

  groth16::Blinding factors{.r = u, .s = s};
  mark_secret(std::span(&factors, 1));
  proof = groth16::blind(points, points.a, key(), factors);
  const G1 blinded_a = a + G1::from_affine(key().delta1) * u;
  EXPECT_TRUE(proof.a == blinded_a.to_affine());
  EXPECT_TRUE(proof.b == blinded_b.to_affine());
  EXPECT_TRUE(proof.c == (c + blinded_a * s + a * u).to_affine());
}

TEST_F(Groth16, PrivateProvingLeaksNeitherItsRandomVectorNorABlindingFactor) {
  auto attempt = private_proving::split(circuit().system, circuit().witness, random).value();
  // Each share goes to an operator.
  for (auto& share : attempt.shares) math::declassify(share.reveal_mutable());
  const auto [first, second, third] = private_proving::answers_to(key(), attempt);
  EXPECT_TRUE(private_proving::combine(key().verifying, attempt.public_signals,
                                       {first, second, third}, random)
                  .ok());
}

// Exempts the MSMs from the test. The blinding factors of PLONK and FFLONK reach the coefficients of
// the committed polynomials, and the bucket method makes addresses of their digits.
class UnwatchedMsms final : public math::MsmRunner {
 public:
  explicit UnwatchedMsms(const prover::Job& job) : runner_(job) {}

  base::Status add(const math::Msm<math::G1Params>& msm) override {
    Watch::publish(msm.scalars.data(), msm.scalars.size_bytes());
    return runner_.add(msm);
  }
  base::Status add(const math::Msm<math::G2Params>& msm) override { return runner_.add(msm); }
  base::Status run_parts(std::span<const Part> parts, bool may_overlap) override {
    return runner_.run_parts(parts, may_overlap);
  }

 private:
  math::ThreadMsmRunner runner_;
};

// The prover verifies its proof in the last step.
void expect_no_leak_outside_msms(const systems::plonkish::System& system, std::uint32_t power) {
  constexpr std::size_t kRows = 8, kMinCommittedPerRow = 9;
  base::SeededRandom for_checks(1);
  base::Bytes zkey;
  ASSERT_TRUE(system
                  .setup(circuit().system, known_powers(power, false),
                         {groth16::kernels(), for_checks}, base::append_to(zkey))
                  .ok());
  const auto key = system.load_key(zkey).value();
  for (const math::Kernels* kernels : whole_backends()) {
    SCOPED_TRACE(kernels->name);
    const Watch watch;
    SecretRandom random;
    const prover::Job job{*kernels, random};
    UnwatchedMsms msms(job);
    const auto steps =
        dynamic_cast<const systems::StepwiseKey&>(*key).begin_proof(circuit().witness, job, msms);
    while (!steps->resume().value()) {
    }
    watch.expect_no_leak(kRows * kMinCommittedPerRow * sizeof(Fr));
  }
}

TEST(PlonkAndFflonk, LeakNoBlindingFactorOutsideTheirMsms) {
  expect_no_leak_outside_msms(systems::plonk::proof_system(), 3);
  if (math::curve_constants::kHasFflonk)
    expect_no_leak_outside_msms(systems::fflonk::proof_system(), 6);
}

}  // namespace
}  // namespace zkp::prover::tools::constant_time::blinding_test
