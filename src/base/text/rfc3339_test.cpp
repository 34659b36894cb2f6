#include "base/text/rfc3339.h"

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

TEST(Rfc3339Test, ReadsExactlyWhatIsWritten) {
  for (const std::int64_t ms : {std::int64_t{0}, std::int64_t{951'782'400'007},
                                std::int64_t{1'795'465'280'123}, std::int64_t{-1}}) {
    EXPECT_EQ(parse_rfc3339(to_rfc3339(from_unix_ms(ms))).value(), from_unix_ms(ms));
  }
  for (const char* text : {"", "2026-11-23", "2026-11-23T20:21:20Z", "2026-11-23T20:21:20.123",
                           "2026-02-30T00:00:00.000Z", "2026-11-23T24:00:00.000Z",
                           "2026-11-23T20:21:20.123Z ", "2026-11-23T20:21:20.123+00:00"}) {
    EXPECT_FALSE(parse_rfc3339(text).ok()) << text;
  }
}

TEST(Rfc3339Test, ReadsEachFormAndNothingElse) {
  const Time noon = parse_rfc3339("2027-01-02T12:00:00.000Z").value();
  for (const char* text :
       {"2027-01-02T12:00:00Z", "2027-01-02t12:00:00z", "2027-01-02 12:00:00Z",
        "2027-01-02T17:30:00+05:30", "2027-01-02T13:00:00+0100", "2027-01-02 13:00:00 01:00",
        "2027-01-02T13:00:00 01:00", "2027-01-01T23:00:00.0-13:00", "2027-01-02T11:59:60-00:00",
        "2027-01-02T11:59:59.999000001Z"}) {
    EXPECT_EQ(parse_any_rfc3339(text), noon) << text;
  }
  EXPECT_EQ(parse_any_rfc3339("2027-01-02T12:00:00.5Z"), noon + 500ms);
  for (const char* text :
       {"", "2027-01-02", "2027-01-02T12:00:00", "2027-02-29T12:00:00Z", "2027-01-02T24:00:00Z",
        "2027-01-02T12:00:00.Z", "2027-01-02T12:00:00.5", "infinite-future",
        "12027-01-02T12:00:00Z", "2027-01-02T12:00:00ZZ", "1798891200"}) {
    EXPECT_FALSE(parse_any_rfc3339(text)) << text;
  }
}

}  // namespace
}  // namespace zkp::base
