#include "ceremony/drand/drand.h"

#include <gtest/gtest.h>

#include "base/hex.h"
#include "base/text/rfc3339.h"

namespace zkp::ceremony::drand {
namespace {

// These rounds were published by the League of Entropy.
constexpr std::pair<std::uint64_t, std::string_view> kRounds[] = {
    {123,
     "b75c69d0b72a5d906e854e808ba7e2accb1542ac355ae486d591aa9d43765482e26cd02df835d3546d23c4b13e0df"
     "c92"},
    {1000,
     "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5"
     "e39"},
    {32285085,
     "81dbce51d584d90d618547f4b50391d53ace6f6b9aeb8fb67e1879427af9d0310ac0ec6f519271d9a313ee84b378d"
     "416"},
    {32285086,
     "a64d99fd7fa3e48912be7209c7b69c72c88fc5224be2516949b6f29f3a4b7e3fa069dd58b2bbb4bf2c34ae61ef631"
     "a44"}};

TEST(Drand, AcceptsOnlyThePublishedSignatureOfARound) {
#if !defined(ZKP_HAS_DRAND)
  GTEST_SKIP() << "this build has no BLS12-381";
#endif
  for (const auto& [round, digits] : kRounds) {
    base::Bytes signature = base::from_hex(digits).value();
    EXPECT_TRUE(is_signature_of(round, signature)) << round;
    EXPECT_FALSE(is_signature_of(round + 1, signature));
    EXPECT_FALSE(is_signature_of(round, std::span(signature).first(32)));
    // Another encoding of the same point would give another random value.
    for (std::size_t bit = 0; bit < 8; ++bit) {
      base::Bytes changed = signature;
      changed[0] ^= static_cast<std::uint8_t>(1U << bit);
      EXPECT_FALSE(is_signature_of(round, changed)) << bit;
    }
  }
  base::Bytes infinity(48);
  infinity[0] = 0xc0;
  EXPECT_FALSE(is_signature_of(1, infinity));
}

TEST(Drand, KnowsWhenARoundIsPublished) {
  const base::Time time = base::parse_rfc3339("2026-09-17T15:23:42.000Z").value();
  EXPECT_EQ(time_of(32285086), time);
  EXPECT_EQ(first_round_after(time - base::Duration(1)), 32285086U);
  EXPECT_EQ(first_round_after(time), 32285087U);
}

}  // namespace
}  // namespace zkp::ceremony::drand
