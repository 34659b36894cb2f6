#include "base/os/mapping_end.h"

#include <gtest/gtest.h>

#include "base/hex.h"
#include "base/os/file.h"
#include "base/os/pages.h"
#include "base/test_source_path.h"

namespace zkp::base {
namespace {

class MappingEnd : public testing::Test {
 protected:
  void SetUp() override {
#if !defined(ZKP_ADDRESS_SANITIZER)
    GTEST_SKIP() << "only with AddressSanitizer";
#endif
  }

  // The preset asan does not instrument tests, so another file must do the reading.
  static std::string read_past_end(ByteView bytes) {
    return to_hex(ByteView(bytes.data() + bytes.size(), 1));
  }
};

TEST_F(MappingEnd, AReadPastAFileIsFound) {
  const MappedFile file = MappedFile::open(source_path("LICENSE")).value();
  EXPECT_DEATH(read_past_end(file.bytes()), "AddressSanitizer: use-after-poison");
}

TEST_F(MappingEnd, AReadPastALargeArrayIsFound) {
  const LargeArray<std::uint8_t> array(5001);
  EXPECT_DEATH(read_past_end(array.values()), "AddressSanitizer: use-after-poison");
}

TEST_F(MappingEnd, ALaterMappingIsFullyReadable) {
  for (const std::size_t size : {1U, 4096U}) {
    const LargeArray<std::uint8_t> array(size);
    EXPECT_EQ(array.values().back(), 0);
  }
}

}  // namespace
}  // namespace zkp::base
