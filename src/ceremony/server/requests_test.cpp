// Tests how the coordinator reads headers.
#include <gtest/gtest.h>

#include "ceremony/server/admission.h"
#include "ceremony/server/transfers.h"

namespace zkp::ceremony::server::requests_test {
namespace {

TEST(CeremonyRequests, OneRangeIsCutToTheFile) {
  const auto range_of = [](const char* header) {
    const auto range = parse_range(header, 10);
    return range ? std::to_string(range->offset) + "+" + std::to_string(range->size) : "all";
  };
  EXPECT_EQ(range_of("bytes=2-4"), "2+3");
  EXPECT_EQ(range_of("bytes=2-"), "2+8");
  EXPECT_EQ(range_of("bytes=9-18446744073709551615"), "9+1");
  EXPECT_EQ(range_of("bytes=10-"), "0+0");
  for (const char* header : {"", "bytes=-3", "bytes=4-2", "bytes=0-1,4-5", "bytes=1", "lines=0-"}) {
    EXPECT_EQ(range_of(header), "all") << header;
  }
}

TEST(CeremonyRequests, LimitsApplyToTheAddressThatTheLastProxyHasSeen) {
  EXPECT_EQ(address_of({"127.0.0.1", ""}), "");
  EXPECT_EQ(address_of({"::ffff:192.0.2.1", ""}), "192.0.2.1");
  EXPECT_EQ(address_of({"127.0.0.1", "127.0.0.1, 192.0.2.7:4711"}), "192.0.2.7");
  EXPECT_EQ(address_of({"::1", "[2001:db8:1:2:3:4:5:6]:443"}), "2001:db8:1:2::");
  EXPECT_EQ(address_of({"192.0.2.1", "unknown"}), "192.0.2.1");
}

}  // namespace
}  // namespace zkp::ceremony::server::requests_test
