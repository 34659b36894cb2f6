#include "base/arrays.h"

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

Bytes three_arrays() {
  ArrayWriter out;
  out.add(std::vector<std::uint32_t>{1, 2, 3});
  out.add(std::vector<std::uint64_t>{});
  out.add(std::vector<std::uint8_t>(65, 7));
  return std::move(out).to_bytes();
}

TEST(Arrays, AreReadInPlace) {
  const Bytes bytes = three_arrays();
  ASSERT_EQ(bytes.size(), 6 * kArrayAlignment);
  ArrayReader in(bytes);
  EXPECT_EQ(in.copy<std::uint32_t>(), (std::vector<std::uint32_t>{1, 2, 3}));
  EXPECT_TRUE(in.view<std::uint64_t>().empty());
  EXPECT_FALSE(in.is_complete());
  const auto last = in.view<std::uint8_t>();
  EXPECT_EQ(last.data(), &bytes[4 * kArrayAlignment]);
  EXPECT_EQ(last.size(), 65U);
  EXPECT_TRUE(in.is_complete());
}

bool has_three_arrays(ByteView bytes) {
  ArrayReader in(bytes);
  in.view<std::uint32_t>();
  in.view<std::uint64_t>();
  in.view<std::uint8_t>();
  return in.is_complete();
}

TEST(Arrays, AreIncompleteAfterAnyFault) {
  const Bytes bytes = three_arrays();
  ASSERT_TRUE(has_three_arrays(bytes));
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    EXPECT_FALSE(has_three_arrays(ByteView(bytes).first(size))) << size;
  }
  for (const std::uint64_t size : {std::uint64_t{13}, std::uint64_t{0} - 4}) {
    Bytes changed = bytes;
    store_le(changed.data(), size);
    EXPECT_FALSE(has_three_arrays(changed)) << size;
  }
  Bytes shifted = bytes;
  shifted.insert(shifted.begin(), 0);
  EXPECT_FALSE(has_three_arrays(ByteView(shifted).subspan(1)));
}

}  // namespace
}  // namespace zkp::base
