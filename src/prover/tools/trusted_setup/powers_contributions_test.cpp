#include "prover/tools/trusted_setup/powers_contributions.h"

#include <cstdlib>

#include <gtest/gtest.h>

#include "base/hex.h"
#include "prover/tools/trusted_setup/transcript.h"

namespace zkp::prover::tools::trusted_setup {
namespace {

// ZKP_ALL_POWERS=1 checks the whole table, which hashes 206 GB.
TEST(FirstChallenge, IsTheHashOfTheGenerators) {
  const std::uint32_t max = std::getenv("ZKP_ALL_POWERS") != nullptr ? kMaxPower : 16;
  for (std::uint32_t power = 1; power <= max; ++power) {
    Transcript transcript;
    const auto repeat = [&](const auto& point, std::uint64_t count) {
      base::Bytes bytes;
      append_uncompressed(bytes, point);
      while (count-- > 0) transcript.add(bytes);
    };
    const std::uint64_t n = std::uint64_t{1} << power;
    transcript.add(Transcript().finish());  // The hash stands for the previous response.
    repeat(math::g1_generator(), 2 * n - 1);
    repeat(math::g2_generator(), n);
    repeat(math::g1_generator(), 2 * n);
    repeat(math::g2_generator(), 1);
    EXPECT_EQ(first_challenge(power), transcript.finish()) << power;
  }
}

// The published hash of that ceremony's file challenge_initial.
TEST(FirstChallenge, IsThatOfThePerpetualPowersOfTau) {
  EXPECT_EQ(base::to_hex(first_challenge(28)),
            "93da91920d5a54a8a0fde55cd9dc3a10c4f3eef768b62c0948741370864254b4"
            "c1920f3f29d4ebc0ef3acecf2e2db63a755713d77e1ed77347a56fbc317c7a93");
}

}  // namespace
}  // namespace zkp::prover::tools::trusted_setup
