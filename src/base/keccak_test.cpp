#include "base/keccak.h"

#include <gtest/gtest.h>

#include "base/hex.h"

namespace zkp::base {
namespace {

// The expected values are from @noble/hashes. A block has 136 bytes.
TEST(Keccak, GivesKnownAnswers) {
  const auto hash = [](std::size_t size) { return to_hex(keccak256(Bytes(size, 'a'))); };
  EXPECT_EQ(hash(0), "c5d2460186f7233c927e7db2dcc703c0e500b653ca82273b7bfad8045d85a470");
  EXPECT_EQ(hash(135), "34367dc248bbd832f4e3e69dfaac2f92638bd0bbd18f2912ba4ef454919cf446");
  EXPECT_EQ(hash(136), "a6c4d403279fe3e0af03729caada8374b5ca54d8065329a3ebcaeb4b60aa386e");
  EXPECT_EQ(hash(137), "d869f639c7046b4929fc92a4d988a8b22c55fbadb802c0c66ebcd484f1915f39");
  EXPECT_EQ(hash(1000), "b6a4ac1f51884d71f30fa397a5e155de3099e11fc0edef5d08b646e621e19de9");
}

}  // namespace
}  // namespace zkp::base
