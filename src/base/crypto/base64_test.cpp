#include "base/crypto/base64.h"

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

// The examples are from RFC 4648, section 10.
TEST(Base64, HasTheRfcsExamples) {
  const std::pair<const char*, const char*> examples[] = {{"", ""},
                                                          {"f", "Zg=="},
                                                          {"fo", "Zm8="},
                                                          {"foo", "Zm9v"},
                                                          {"foob", "Zm9vYg=="},
                                                          {"fooba", "Zm9vYmE="},
                                                          {"foobar", "Zm9vYmFy"}};
  for (const auto& [plain, text] : examples) {
    EXPECT_EQ(to_base64(as_bytes(plain)), text);
    EXPECT_EQ(from_base64(text).value(), to_bytes(std::string(plain)));
  }
}

TEST(Base64, RefusesOtherTexts) {
  for (const char* text : {"Zg", "Zg=", "Zg===", "Zh==", "Zm9v\n", " Zm9v", "Zm9v ", "Zm-v",
                           "====", "=", "Zm=v", "Z"}) {
    EXPECT_FALSE(from_base64(text).ok()) << text;
  }
}

TEST(Base64Url, HasOtherCharactersAndNoPadding) {
  for (const auto& [bytes, text] : {std::pair{Bytes{}, ""},
                                    {Bytes{0xfb}, "-w"},
                                    {Bytes{0xff, 0xff}, "__8"},
                                    {Bytes{0xfb, 0xff, 0xfe}, "-__-"}}) {
    EXPECT_EQ(to_base64url(bytes), text);
    EXPECT_EQ(from_base64url(text).value(), bytes);
  }
  for (const char* text : {"+w", "-w==", "-x", "/_8", "-", "-__-\n"}) {
    EXPECT_FALSE(from_base64url(text).ok()) << text;
  }
}

}  // namespace
}  // namespace zkp::base
