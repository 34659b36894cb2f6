#include "base/os/system_random.h"

#include <algorithm>
#include <vector>

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

TEST(SystemRandom, FillsEveryByte) {
  SystemRandom random;
  std::vector<std::uint8_t> seen(64, 0);
  for (int i = 0; i < 20; ++i) {  // Some byte stays zero by chance with probability 2^-154.
    std::vector<std::uint8_t> bytes(64);
    random.fill(bytes);
    for (std::size_t j = 0; j < bytes.size(); ++j) seen[j] |= bytes[j];
  }
  EXPECT_TRUE(std::ranges::all_of(seen, [](std::uint8_t byte) { return byte != 0; }));
  EXPECT_NE(random.next_u64(), random.next_u64());
  random.fill({});
}

}  // namespace
}  // namespace zkp::base
