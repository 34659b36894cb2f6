#include <gmock/gmock.h>

#include "ceremony/turns/contributors.h"
#include "ceremony/turns/input_proof.h"
#include "ceremony/turns/test_turns.h"
#include "prover/math/ntt/roots.h"
#include "prover/tools/trusted_setup/groth16/bellman.h"
#include "prover/tools/trusted_setup/groth16/first_key.h"
#include "prover/tools/trusted_setup/groth16/verify_key.h"

namespace zkp::ceremony::turns::turns_test {
namespace {

using math::Fr;
using powers::fast_job;
using ::testing::HasSubstr;

constexpr bool kHasCofactor = sizeof(G1Affine) != 64;

Bytes file_of_this_curve(const std::string& name) {
  return test_file((kHasCofactor ? "bls12381/" : "") + name);
}

Seed seed(std::uint64_t number) {
  base::SeededRandom random(number);
  return seed_of(random, "");
}

struct Next {
  Bytes file;
  Accepted accepted;
};

base::Result<Next> accept(const Turns& turns, const Bytes& file, const Bytes& upload) {
  Next next;
  ZKP_TRY(next.file, powers::written_by([&](base::NewFile& out) -> base::Status {
            ZKP_TRY(next.accepted,
                    turns.accept({file, upload, "Alice"}, out, fast_job(), powers::kTinyPieces));
            return {};
          }));
  return next;
}

template <class Value>
std::string problem_of(const base::Result<Value>& result) {
  return result.ok() ? "none" : result.error().message;
}

math::G1 generator() { return math::G1::from_affine(math::g1_generator()); }

void add_generator(Bytes& points, std::size_t at) {
  put(points, at, (generator() + get<G1Affine>(points, at)).to_affine());
}

class EachPhase : public ::testing::TestWithParam<Phase> {
 protected:
  const bool is_key_ = GetParam() == Phase::key;
  const Turns& turns_ = is_key_ ? key_turns() : powers_turns();
  const Bytes file_ = is_key_ ? file_of_this_curve("product.zkey") : powers::new_ptau(1);
  const Challenge challenge_ = challenge_of(turns_, file_);
  const Responded response_ = respond_to(turns_, challenge_, seed(1)).value();
};
INSTANTIATE_TEST_SUITE_P(Turns, EachPhase, ::testing::Values(Phase::powers, Phase::key));

TEST_P(EachPhase, AResponseGivesAValidFileThatListsItsHash) {
  EXPECT_EQ(response_.bytes.size(), turns_.layout_of(file_)->response_bytes);
  const Next next = accept(turns_, file_, response_.bytes).value();
  const ListedContribution listed = turns_.list(next.file)->back();
  EXPECT_EQ(next.accepted.hash, response_.hash);
  EXPECT_EQ(listed.hash, response_.hash);
  EXPECT_EQ(listed.parameters.name, "Alice");
  if (is_key_) {
    EXPECT_EQ(problem_of(verify_contributions(next.file, {})), "none");
  } else {
    EXPECT_EQ(powers::verdict_on(next.file), "valid");
  }
  // As a whole file, the same contribution gives the same result.
  EXPECT_EQ(accept(turns_, file_, next.file).value().file, next.file);
}

TEST_P(EachPhase, TheSizeOfThePiecesDoesNotChangeTheResponse) {
  EXPECT_EQ(respond_to(turns_, challenge_, seed(1), fast_job(), 1 << 20)->bytes, response_.bytes);
  EXPECT_NE(respond_to(turns_, challenge_, seed(2))->bytes, response_.bytes);
}

TEST_P(EachPhase, AResponseIsOnlyAcceptedForItsOwnTurn) {
  const Bytes next = accept(turns_, file_, response_.bytes)->file;
  EXPECT_FALSE(accept(turns_, next, response_.bytes).ok());
  EXPECT_THAT(problem_of(accept(turns_, next, next)), HasSubstr("that you have downloaded"));
  const Bytes rival = accept(turns_, file_, respond_to(turns_, challenge_, seed(2))->bytes)->file;
  EXPECT_THAT(problem_of(accept(turns_, next, rival)), HasSubstr("contributed meanwhile"));
  const Bytes later =
      accept(turns_, next, respond_to(turns_, challenge_of(turns_, next), seed(3))->bytes)->file;
  EXPECT_THAT(problem_of(accept(turns_, file_, later)), HasSubstr("contribute once"));
}

TEST_P(EachPhase, NoChangedResponseIsAccepted) {
  // The last eight bytes of a key's response say that it has no name, and are not kept.
  for (std::size_t at = 0; at + 8 < response_.bytes.size(); at += 61) {
    Bytes changed = response_.bytes;
    changed[at] ^= 1;
    EXPECT_FALSE(accept(turns_, file_, changed).ok()) << at;
  }
  Bytes changed = response_.bytes;
  add_generator(changed, sizeof(G1Affine));
  EXPECT_FALSE(accept(turns_, file_, changed).ok());
}

TEST_P(EachPhase, ABeaconIsNoContribution) {
  const ContributionInfo beacon = {"x", Beacon{{1, 2}, 10}};
  const Bytes ended = powers::written_by([&](base::NewFile& out) {
                        return turns_.add_beacon(file_, beacon, out, fast_job(), {});
                      }).value();
  EXPECT_THAT(problem_of(accept(turns_, file_, ended)), HasSubstr("is a beacon"));
}

TEST_P(EachPhase, AContributorRefusesAnotherStartAndPointsOutsideTheGroup) {
  Challenge other = challenge_;
  other.start.hash[0] ^= 1;
  EXPECT_THAT(problem_of(respond_to(turns_, other, seed(1))), HasSubstr("for another"));

  other = challenge_;
  other.points[0] ^= 1;
  EXPECT_THAT(problem_of(respond_to(turns_, other, seed(1))), HasSubstr("curve"));
  if (!kHasCofactor) return;
  // This point has the order 3, so its multiple would show the secret modulo 3.
  put(other.points, 0, G1Affine{math::Fq::zero(), math::Fq::one() + math::Fq::one()});
  EXPECT_THAT(problem_of(respond_to(turns_, other, seed(1))), HasSubstr("subgroup"));
}

TEST(Turns, ASecretThatCanBeGuessedIsRefused) {
  const math::G1 before = generator() * math::ChaCha(seed(1).reveal()).draw_scalar();
  const auto verdict = [&](const Fr& secret) {
    return check_secrecy({}, before.to_affine(), (before * secret).to_affine()).ok();
  };
  EXPECT_FALSE(verdict(Fr::one()));
  EXPECT_FALSE(verdict(Fr::from_u64(123456)));
  EXPECT_FALSE(verdict(Fr::from_u64(123456).inverse()));
  EXPECT_TRUE(verdict(math::ChaCha(seed(2).reveal()).draw_scalar()));
}

TEST(Turns, TheInputProofShowsWhoWasGivenAnotherPoint) {
  const Turns& turns = key_turns();
  Bytes first;
  ASSERT_TRUE(
      write_first_key({file_of_this_curve("product.r1cs"), file_of_this_curve("product.ptau")},
                      SetupPieces::within(1 << 28), append_to(first), fast_job())
          .ok());
  const Challenge honest = challenge_of(turns, first);
  const Bytes response = respond_to(turns, honest, seed(1))->bytes;
  Challenge planted = honest;
  add_generator(planted.points, 0);
  Bytes repaired = respond_to(turns, planted, seed(1))->bytes;
  std::copy_n(response.begin(), honest.points.size(), repaired.begin());
  EXPECT_THAT(problem_of(accept(turns, first, repaired)), HasSubstr("from other points"));

  // A dishonest coordinator would accept that, as this one does with a whole file.
  const Next next = accept(turns, first, response).value();
  const base::ByteView entry = base::ByteView(repaired).last(kUnnamedContributionBytes);
  Bytes forged = next.file;
  const std::size_t name_bytes = next.file.size() - first.size() - entry.size();
  std::ranges::copy(entry.first(entry.size() - 8),
                    forged.end() - static_cast<std::ptrdiff_t>(entry.size() + name_bytes));
  EXPECT_EQ(problem_of(verify_contributions(forged, {})), "none");
  const InputClaim claims[] = {{1, next.accepted.delta_g2}};
  const auto wrong_input = [&](const Bytes& last) {
    return find_wrong_input({first, last}, claims, fast_job(), powers::kTinyPieces).value();
  };
  EXPECT_EQ(wrong_input(next.file), std::nullopt);
  EXPECT_EQ(wrong_input(forged), 1U);
}

Bytes through_bellman(const Bytes& key) {
  const auto layout = systems::groth16::ZkeyLayout::parse(key).value();
  Bytes challenge, response, next;
  math::ChaCha secrets(seed(7).reveal());
  EXPECT_TRUE(export_bellman(layout, append_to(challenge), fast_job()).ok());
  EXPECT_TRUE(contribute_to_bellman(*BellmanLayout::parse(challenge), secrets, append_to(response),
                                    fast_job())
                  .ok());
  EXPECT_TRUE(
      import_bellman(layout, *BellmanLayout::parse(response), "", append_to(next), fast_job())
          .ok());
  return next;
}

TEST(Turns, BellmansFormatMayDropTheUnusedDimensionButPutNothingThere) {
  const Turns& turns = key_turns();
  Bytes first;
  ASSERT_TRUE(
      write_first_key({file_of_this_curve("product.r1cs"), file_of_this_curve("product.ptau")},
                      SetupPieces::within(1 << 28), append_to(first), fast_job())
          .ok());
  const auto answer = [&](const Bytes& key, std::uint64_t number) {
    return accept(turns, key, respond_to(turns, challenge_of(turns, key), seed(number))->bytes)
        .value();
  };
  const Next before = answer(first, 1);
  Bytes imported = through_bellman(before.file);
  const Next after = answer(accept(turns, before.file, imported).value().file, 2);
  const auto wrong_input = [&](const std::vector<InputClaim>& claims) {
    return find_wrong_input({first, after.file}, claims, fast_job(), powers::kTinyPieces).value();
  };
  EXPECT_EQ(wrong_input({{1, before.accepted.delta_g2}, {3, after.accepted.delta_g2}}),
            std::nullopt);

  const ByteRange h = turns.layout_of(imported)->points[1];
  const std::size_t n = h.size / sizeof(G1Affine);
  const Fr root = math::root_of_order(static_cast<std::size_t>(std::countr_zero(n)));
  for (std::size_t i = 0; i < n; ++i) {
    const std::size_t at = h.offset + i * sizeof(G1Affine);
    put(imported, at, (generator() * root.power(i) + get<G1Affine>(imported, at)).to_affine());
  }
  EXPECT_THAT(problem_of(accept(turns, before.file, imported)), HasSubstr("was not divided"));
}

}  // namespace
}  // namespace zkp::ceremony::turns::turns_test
