#include "prover/systems/flaws.h"

#include <rapidcheck.h>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/hex.h"
#include "prover/circom/formats/points.h"
#include "prover/circom/formats/ptau_layout.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/engine/systems.h"
#include "prover/math/ntt/roots.h"
#include "prover/systems/fflonk/fflonk.h"
#include "prover/systems/flaws/ceremony_record.h"
#include "prover/systems/flaws/guessing.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/test_powers.h"
#include "prover/systems/plonk/plonk.h"
#include "prover/tools/trusted_setup/groth16/test_keys.h"
#include "prover/tools/trusted_setup/groth16/verify_key.h"
#include "prover/tools/trusted_setup/parameters.h"
#include "prover/tools/trusted_setup/powers/test_ceremonies.h"

// test/interop/forgeable.mjs forges proofs with such keys, and checks what each interface says.
namespace zkp::prover::tools::audit {
namespace {

using base::append_to;
using base::Bytes;
using circom::test_file;
using circom::test_text;
using engine::find_flaws;
using math::Fr;
using systems::groth16::VerifyingKey;
using trusted_setup::contributed;
using trusted_setup::powers::fast_job;

template <class Params>
math::AffinePoint<Params> times(const math::AffinePoint<Params>& point, const Fr& factor) {
  return (math::JacobianPoint<Params>::from_affine(point) * factor).to_affine();
}

std::string kinds_of(const systems::Flaws& flaws) {
  std::string kinds;
  for (const systems::Flaw& flaw : flaws) {
    EXPECT_TRUE(systems::mentions_flaw(flaw.text)) << flaw.text;
    kinds += (kinds.empty() ? "" : " ") + std::string(systems::name_of(flaw.kind));
  }
  return kinds;
}
std::string verdict(const systems::KeyEvidence& evidence) {
  return kinds_of(find_flaws(evidence).value());
}

template <class Change>
std::string verdict_after(const Change& change, bool is_thorough = false) {
  VerifyingKey key =
      systems::groth16::read_verification_key_json(test_text("verification_key.json")).value();
  change(key);
  return verdict(
      {.verification_key_json = write_verification_key_json(key), .is_thorough = is_thorough});
}

Bytes powers_of(const Fr& tau, std::uint32_t power) {
  const systems::groth16::Trapdoor secrets{
      tau, Fr::random(fast_job().random), Fr::random(fast_job().random), {}};
  Bytes file;
  EXPECT_TRUE(systems::groth16::KnownPowers(secrets, fast_job().kernels, append_to(file))
                  .write(power)
                  .ok());
  return file;
}

circom::ConstraintSystem product() { return circom::read_r1cs(test_file("product.r1cs")).value(); }

TEST(FindFlaws, FindsNoFlawInKeysOfACeremony) {
  for (const std::string system : {"plonk", "fflonk"}) {
    EXPECT_EQ(verdict({.zkey = test_file("product_" + system + ".zkey"),
                       .ptau = test_file("powers6.ptau")}),
              "");
    EXPECT_EQ(verdict({.verification_key_json = test_text(system + "_verification_key.json")}), "");
  }
  EXPECT_EQ(verdict({.zkey = test_file("product.zkey"), .ptau = test_file("product.ptau")}), "");
}

TEST(FindFlaws, FindsSecretsThatAreKnownOrRelated) {
  const math::G1Affine& g1 = math::g1_generator();
  const math::G2Affine& g2 = math::g2_generator();
  const Fr seven = Fr::from_u64(7);
  EXPECT_EQ(verdict_after([&](VerifyingKey& k) { k.delta2 = g2; }), "no_phase_2");
  EXPECT_EQ(verdict_after([&](VerifyingKey& k) { k.delta2 = -g2; }), "no_phase_2");
  EXPECT_EQ(verdict_after([&](VerifyingKey& k) { k.alpha1 = -g1; }), "no_phase_1");
  EXPECT_EQ(verdict_after([&](VerifyingKey& k) { k.beta2 = g2; }), "no_phase_1");
  EXPECT_EQ(verdict_after([&](VerifyingKey& k) { k.alpha1 = g1, k.delta2 = g2; }),
            "no_phase_1 no_phase_2");
  const std::vector<std::function<void(VerifyingKey&)>> guessable = {
      [&](VerifyingKey& k) { k.gamma2 = -k.delta2; },
      [&](VerifyingKey& k) { k.gamma2 = times(k.delta2, seven); },
      [&](VerifyingKey& k) { k.delta2 = times(g2, seven); },
      [&](VerifyingKey& k) { k.delta2 = times(g2, seven.inverse()); },
      [&](VerifyingKey& k) { k.delta2 = times(k.beta2, seven); },
      [&](VerifyingKey& k) { k.gamma2 = k.beta2; },
      [&](VerifyingKey& k) { k.alpha1 = times(g1, seven); },
      [&](VerifyingKey& k) { k.alpha1 = {}; },
      [&](VerifyingKey& k) { k.beta2 = {}; },
      [&](VerifyingKey& k) { k.delta2 = {}; }};
  for (const auto& change : guessable) EXPECT_EQ(verdict_after(change), "guessed_secret");
}

TEST(FindFlaws, FindsRelatedSecretsOfPhase1) {
  const Fr secret = Fr::random(fast_job().random);
  const auto same_secret = [&](VerifyingKey& k) {
    k.alpha1 = times(math::g1_generator(), secret);
    k.beta2 = times(math::g2_generator(), -secret);
  };
  EXPECT_EQ(verdict_after(same_secret), "guessed_secret");

  Bytes zkey = test_file("product.zkey");
  const base::ByteView points = systems::groth16::ZkeyLayout::parse(zkey)->header_points;
  const auto beta1 =
      base::UnalignedSpan<math::G1Affine>::from_bytes(points.first(2 * sizeof(math::G1Affine)))[1];
  trusted_setup::put(zkey, std::size_t(points.data() - zkey.data()), times(beta1, Fr::from_u64(7)));
  EXPECT_EQ(verdict({.zkey = zkey}), "guessed_secret");

  const Bytes genuine = test_file("product.ptau");
  const base::ByteView section = circom::PtauLayout::parse_powers(genuine)->contributions;
  const auto record = systems::read_phase_1_record(section);
  const auto& products =
      std::ranges::find(record->contributions.rbegin(), record->contributions.rend(), false,
                        &systems::RecordedContribution::is_beacon)
          ->products;
  for (std::size_t i = 0; i < products.size(); ++i) {
    Bytes ptau = genuine;
    const auto found =
        std::ranges::search(section, circom::bytes_of(std::span(products).subspan(i, 1)));
    trusted_setup::put(ptau, std::size_t(found.data() - genuine.data()), -products[(i + 1) % 3]);
    EXPECT_EQ(verdict({.ptau = ptau}), "guessed_secret") << i;
  }
}

TEST(FindFlaws, FindsSignalsThatAreNotBound) {
  EXPECT_EQ(verdict_after([](VerifyingKey& k) { k.gamma2 = {}; }), "unbound_signal");
  EXPECT_EQ(verdict_after([](VerifyingKey& k) { k.ic[1] = {}; }), "unbound_signal");
  EXPECT_EQ(verdict_after([](VerifyingKey& k) { k.ic.push_back(-k.ic[0]); }), "unbound_signal");
}

TEST(FindFlaws, GuessesMoreOnRequest) {
  const auto change = [](VerifyingKey& k) {
    k.delta2 = times(math::g2_generator(), Fr::from_u64(16'000'000));
  };
  EXPECT_EQ(verdict_after(change), "");
  EXPECT_EQ(verdict_after(change, true), "guessed_secret");
}

TEST(FindFlaws, TriesRootsOfUnityForEachSecretOnRequest) {
  for (const unsigned log : {2U, 12U}) {
    const Fr root = math::root_of_order(log);
    const std::vector<std::function<void(VerifyingKey&)>> changes = {
        [&](VerifyingKey& k) { k.alpha1 = times(math::g1_generator(), root); },
        [&](VerifyingKey& k) { k.beta2 = times(math::g2_generator(), root); },
        [&](VerifyingKey& k) { k.delta2 = times(math::g2_generator(), root); }};
    for (const auto& change : changes) EXPECT_EQ(verdict_after(change, true), "guessed_secret");
  }
  EXPECT_EQ(verdict_after([](VerifyingKey&) {}, true), "");
}

TEST(FindFlaws, FindsThatBeaconsAreNoContributions) {
  const auto with_beacon = [](const Bytes& zkey) {
    const trusted_setup::ContributionInfo parameters{"", trusted_setup::Beacon{{4, 7}, 10}};
    math::ChaCha generator = generator_of(*parameters.beacon, {}).value();
    Bytes file;
    EXPECT_TRUE(
        trusted_setup::contribute(zkey, generator, parameters, append_to(file), fast_job()).ok());
    return file;
  };
  const Bytes first = test_file("product_0000.zkey"), beacon = with_beacon(first);
  EXPECT_EQ(verdict({.zkey = with_beacon(beacon)}), "only_beacons");
  EXPECT_EQ(verdict({.zkey = contributed(beacon)}), "");
  EXPECT_EQ(
      verdict(
          {.ptau = trusted_setup::powers::with_beacon(trusted_setup::powers::new_ptau(2)).value()}),
      "only_beacons");

  const systems::Flaws first_flaws = find_flaws({.zkey = first}).value();
  EXPECT_EQ(kinds_of(systems::after_contribution(first_flaws, systems::Phase::key, true)),
            "only_beacons");
  EXPECT_EQ(kinds_of(systems::after_contribution(first_flaws, systems::Phase::key, false)), "");
  EXPECT_EQ(
      kinds_of(systems::after_contribution(first_flaws, systems::Phase::powers_of_tau, false)),
      "no_phase_2");
  EXPECT_EQ(kinds_of(systems::after_contribution({}, systems::Phase::key, true)), "");
}

TEST(FindFlaws, KnowsTheBeaconsOfTutorialsAndTools) {
  const std::string counting = "0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";
  for (const std::string& value : {counting, counting + "20", std::string(64, '0')}) {
    auto generator =
        trusted_setup::generator_of(trusted_setup::Beacon{base::from_hex(value).value(), 10}, {})
            .value();
    const Fr tau_or_delta = generator.draw_scalar();
    generator.draw_scalar();
    const Fr beta = generator.draw_scalar();
    EXPECT_EQ(verdict_after(
                  [&](VerifyingKey& k) { k.delta2 = times(math::g2_generator(), tau_or_delta); }),
              "only_beacons");
    EXPECT_EQ(verdict_after([&](VerifyingKey& k) { k.beta2 = times(math::g2_generator(), beta); }),
              "only_beacons");
  }
}

TEST(FindFlaws, FindsATauThatIsARootOfUnity) {
  const Bytes first =
      trusted_setup::initial_key(product(), powers_of(math::root_of_order(3), 3), fast_job())
          .value();
  EXPECT_EQ(verdict({.zkey = contributed(first)}), "guessed_secret");

  // The circuit has 2^3 rows.
  for (const systems::plonkish::System* system :
       {&systems::plonk::proof_system(), &systems::fflonk::proof_system()}) {
    for (const unsigned log : {0U, 3U, 5U}) {
      Bytes zkey;
      const auto made = system->setup(product(), powers_of(math::root_of_order(log), 6), fast_job(),
                                      append_to(zkey));
      const std::string forgeable = log == 0 ? "no_phase_1" : "guessed_secret";
      const bool leaks = log == 3 || (log == 5 && system->name() == "fflonk");
      EXPECT_EQ(verdict({.zkey = zkey}), forgeable + (leaks ? " leak" : ""));
      EXPECT_THAT(
          verdict({.verification_key_json = made->verification_key_json, .is_thorough = true}),
          testing::StartsWith(forgeable));
    }
  }
}

TEST(FindFlaws, CallsFilesWithoutARecordThoseOfDevelopment) {
  const Bytes zkey =
      systems::groth16::write_zkey(systems::groth16::setup(product(), fast_job()).value());
  EXPECT_EQ(verdict({.zkey = zkey}), "development");
  EXPECT_EQ(kinds_of(systems::public_flaws(find_flaws({.zkey = zkey}).value())), "");
  EXPECT_EQ(verdict({.ptau = powers_of(Fr::random(fast_job().random), 2)}), "development");
}

TEST(FindFlaws, RefusesDamagedFiles) {
  EXPECT_FALSE(find_flaws({}).ok());
  const std::string key = test_text("verification_key.json");
  const Bytes section = [] {
    const Bytes zkey = test_file("product.zkey");
    return Bytes(zkey.begin() + trusted_setup::product_zkey::kContributions, zkey.end());
  }();
  EXPECT_EQ(verdict({.verification_key_json = key, .contributions = section}), "");
  for (std::size_t size = 1; size < section.size(); size += 37) {
    EXPECT_FALSE(find_flaws({.verification_key_json = key,
                             .contributions = base::ByteView(section).first(size)})
                     .ok());
  }
}

TEST(Guessing, FindsEachRatioBelowTheLimit) {
  EXPECT_TRUE(rc::check([] {
    const auto bits = *rc::gen::inRange(2U, 13U);
    const auto ratio =
        *rc::gen::oneOf(rc::gen::resize(100, rc::gen::inRange<std::uint64_t>(0, 1U << bits)),
                        rc::gen::just<std::uint64_t>((1U << bits) - 1));
    const auto base = times(math::g1_generator(), Fr::from_u64(*rc::gen::nonZero<std::uint64_t>()));
    const auto point = times(base, Fr::from_u64(ratio));
    RC_ASSERT(systems::find_small_ratio(point, base, bits).value_or(~0ULL) == ratio);
    RC_ASSERT(systems::find_small_ratio(-point, base, bits).value_or(~0ULL) == ratio);
    RC_ASSERT(
        !systems::find_small_ratio(times(base, Fr::from_u64(ratio + (8U << bits))), base, bits));
  }));
}

TEST(Guessing, FindsEachRootOfUnity) {
  const Fr root =
      math::root_of_order(3) *
      Fr::from_decimal("4407920970296243842393367215006156084916469457145843978461").value();
  const math::G2Affine& g2 = math::g2_generator();
  for (std::uint64_t i = 0; i < 24; ++i) {
    EXPECT_TRUE(systems::find_root_of_unity(times(g2, root.power(i)), g2, 3)) << i;
  }
  EXPECT_FALSE(systems::find_root_of_unity(times(g2, math::root_of_order(5)), g2, 3));
}

}  // namespace
}  // namespace zkp::prover::tools::audit
