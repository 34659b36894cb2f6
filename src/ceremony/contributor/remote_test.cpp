#include "ceremony/contributor/remote.h"

#include <gmock/gmock.h>

namespace zkp::ceremony::contributor {
namespace {

const std::string kToken = "0123456789abcdef0123456789abcdef";

TEST(CeremonyLink, IsFoundInWhatMailAndChatsMakeOfIt) {
  const std::string link = "https://example.org/vote/contribute#" + kToken;
  for (const std::string& text : {link, "<" + link + ">", link + ".", link + "\tAlice\r\n",
                                  "https://example.org/vote/contribute?utm=a%23b#" + kToken,
                                  "https://example.org/vote/contribute%23" + kToken}) {
    const CeremonyLink read = CeremonyLink::parse(text).value();
    EXPECT_EQ(read.url, "https://example.org/vote") << text;
    EXPECT_EQ(read.token, kToken) << text;
  }
}

TEST(CeremonyLink, AnErrorDoesNotShowTheToken) {
  for (const std::string& text : {"example.org/contribute#" + kToken,
                                  "https://example.org/contribute#" + kToken.substr(0, 31)}) {
    EXPECT_THAT(CeremonyLink::parse(text).error().message, Not(testing::HasSubstr("0123")));
  }
}

}  // namespace
}  // namespace zkp::ceremony::contributor
