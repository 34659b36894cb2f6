#include "prover/systems/flaws/secrecy.h"

#include <rapidcheck.h>

#include <gmock/gmock.h>

#include "prover/math/ntt/roots.h"
#include "prover/systems/flaws/findings.h"
#include "prover/tools/evidence.h"
#include "prover/tools/trusted_setup/parameters.h"

// test/interop/verdicts/weak_ceremonies.mjs gives such ceremonies of snarkjs to the commands.
namespace zkp::prover::tools::audit {
namespace {

using math::Fr;
using testing::ElementsAre;

const base::Bytes kBeaconValue = {1, 2, 3};

// Each character is a contribution: a digit is its own secret, a small letter a random secret, its
// capital the inverse of that, '/' is 1/7, '%' a root of unity, '+' a million, and '|' a beacon.
// '#' is 2/3, '!' is 5000 times A, '<' undoes a beacon, and '>' is a beacon's secret times A.
systems::CeremonyRecord record_of(std::string_view contributions) {
  const Fr beacon = trusted_setup::generator_of({kBeaconValue, 10}, {})->draw_scalar();
  systems::CeremonyRecord record;
  math::G1 product = math::G1::from_affine(math::g1_generator());
  for (const char sign : contributions) {
    base::SeededRandom random(
        static_cast<std::uint64_t>(sign == '!' || sign == '>' ? 'a' : std::tolower(sign)));
    Fr secret = std::isdigit(sign) != 0 ? Fr::from_u64(sign & 15) : Fr::random(random);
    if (std::isupper(sign) != 0) secret = secret.inverse();
    if (sign == '/') secret = Fr::from_u64(7).inverse();
    if (sign == '%') secret = math::root_of_order(5);
    if (sign == '+') secret = Fr::from_u64(1'000'000);
    if (sign == '#') secret = Fr::from_u64(2) * Fr::from_u64(3).inverse();
    if (sign == '!') secret = Fr::from_u64(5000) * secret.inverse();
    if (sign == '|') secret = beacon;
    if (sign == '<') secret = beacon.inverse();
    if (sign == '>') secret = beacon * secret.inverse();
    ++(sign == '|' ? record.beacon_count : record.secret_count);
    product = product * secret;
    record.contributions.push_back({{product.to_affine()}, sign == '|', kBeaconValue, 10});
  }
  return record;
}

systems::Secrecy secrecy_of(std::string_view contributions, unsigned bits = systems::kQuickBits) {
  return systems::judge_secrets(
      record_of(contributions),
      {.bits = bits, .hash_beacon = with_beacons({}).hash_beacon, .guesses_each = true});
}

TEST(Secrecy, CountsOnlySecretsThatNobodyCanCalculate) {
  for (const char* known : {"23|", "|9999|", "/|", "aA|", "a|A|", "|a5|bA|B|", "abcdefAFBECD3|"}) {
    EXPECT_EQ(secrecy_of(known).unknown_count, 0U) << known;
  }
  for (const char* one : {"a", "2a3|", "ab|B|", "aAb|", "aAa"})
    EXPECT_EQ(secrecy_of(one).unknown_count, 1U) << one;
  EXPECT_EQ(secrecy_of("ab|cdefg|").unknown_count, 7U);
  EXPECT_THAT(secrecy_of("a2bB|3").weak, ElementsAre(2, 4, 6));
}

TEST(Secrecy, GuessesMoreOnRequest) {
  EXPECT_EQ(secrecy_of("+%|").unknown_count, 2U);
  EXPECT_EQ(secrecy_of("+%|", systems::kVerdictBits).unknown_count, 0U);
}

TEST(Secrecy, AVerdictJudgesProductsAndTheMiddleToo) {
  const systems::SecrecyOptions options = {.bits = systems::kVerdictBits,
                                           .hash_beacon = with_beacons({}).hash_beacon};
  for (const char* known :
       {"a++A|", "abcd++ABCD|", "#3|", "#|3|", "3|#|", "a!a!|", "a%!|", "|<a5>|"}) {
    EXPECT_EQ(systems::judge_secrets(record_of(known), options).unknown_count, 0U) << known;
  }
  EXPECT_EQ(systems::judge_secrets(record_of("a!b|"), options).unknown_count, 1U);
}

std::string flaws_of(std::string_view contributions, const systems::KeyEvidence& evidence,
                     std::string_view delta = "") {
  const auto point_of = [](std::string_view text) {
    return record_of(text).contributions.back().products[0];
  };
  systems::Findings findings(evidence);
  findings.check_record_of_key(record_of(contributions),
                               point_of(delta.empty() ? contributions : delta), point_of("z"));
  std::string names;
  for (const systems::Flaw& flaw : std::move(findings).take()) names += systems::name_of(flaw.kind);
  return names;
}

TEST(Secrecy, ASearchThatGivesUpCallsTheKeyNeitherGoodNorForgeable) {
  const std::string weak(130, '2');
  EXPECT_EQ(flaws_of(weak + "a|", {}), "unjudged");
  EXPECT_EQ(flaws_of("a" + weak + "A|", {}), "unjudged");
  EXPECT_EQ(flaws_of("abcd" + weak + "|", {}), "");
  EXPECT_EQ(flaws_of("a" + std::string(300, '1') + "A|", {}), "guessed_secret");
  EXPECT_EQ(flaws_of(weak + "a|", {.is_thorough = true}), "");
}

TEST(Secrecy, TheRecordIsComparedWithDeltaAndBeta) {
  EXPECT_EQ(flaws_of("23|", {}, "a"), "development");
  EXPECT_EQ(flaws_of("ab|", {}, "a"), "development");
  EXPECT_EQ(flaws_of("z3||", {}), "guessed_secret");
  EXPECT_EQ(flaws_of("za||", {}), "");
}

TEST(Secrecy, NamesTheBeaconsThatItCannotDivideBy) {
  systems::CeremonyRecord record = record_of("|a|A|");
  EXPECT_THAT(systems::judge_secrets(record, {}).skipped_beacons, ElementsAre(3));
  record.contributions[2].beacon_iterations_log2 = 42;
  EXPECT_THAT(
      systems::judge_secrets(record, {.hash_beacon = with_beacons({}).hash_beacon}).skipped_beacons,
      ElementsAre(3));
}

TEST(Secrecy, FindsExactlyTheCeremoniesWhoseRandomSecretsCancel) {
  EXPECT_TRUE(rc::check([] {
    const auto text = *rc::gen::resize(
        8, rc::gen::container<std::string>(rc::gen::elementOf(std::string("aAbB|9/"))));
    const auto count = [&](char sign) { return std::ranges::count(text, sign); };
    const bool cancels = count('a') == count('A') && count('b') == count('B');
    RC_ASSERT((secrecy_of(text).unknown_count == 0) == cancels);
  }));
}

}  // namespace
}  // namespace zkp::prover::tools::audit
