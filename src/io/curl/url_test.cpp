#include "io/curl/url.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace zkp::io::curl {
namespace {

TEST(UrlTest, HasOneSpellingOfItsOriginAndKeepsTheRest) {
  for (const auto& [text, usual] : {std::pair("HTTPS://A.Example:443", "https://a.example/"),
                                    {"http://a_b:443/", "http://a_b:443/"},
                                    {"http://a:0080/B/../%2f?C[]=%2F", "http://a/B/../%2f?C[]=%2F"},
                                    {"http://a?", "http://a/"},
                                    {"http://0x7f.1?100%", "http://127.0.0.1/?100%"},
                                    {"http://10.0.0.1.example:81", "http://10.0.0.1.example:81/"},
                                    {"http://[FD00:0::1]:65535", "http://[fd00::1]:65535/"}}) {
    EXPECT_EQ(Url::parse(text).value().url(), usual);
  }
  EXPECT_EQ(Url::parse("https://a/b").value().host_and_port(), "a:443");
}

TEST(UrlTest, RefusesWhatParsersReadDifferentlyAndDoesNotQuoteIt) {
  for (const char* text : {"",
                           "hush",
                           "//hush",
                           "ftp://hush",
                           "http:hush",
                           "http:/hush",
                           "http:///hush",
                           "http://a@hush",
                           "http://@hush",
                           "http://a\\@hush",
                           "http://a#@hush",
                           "http://hush/#",
                           "http://%68ush",
                           "http://hush;a",
                           "http://h\u00fcsh",
                           "http://hush:",
                           "http://hush:0",
                           "http://hush:65536",
                           "http://hush:65979",
                           "http://hush:4294967376",
                           "http://[v1.hush]",
                           "http://[::1%25hush]",
                           "http://hush/a b",
                           "http://hush/\r\nA: b"}) {
    const auto url = Url::parse(text);
    ASSERT_FALSE(url.ok()) << text;
    EXPECT_THAT(url.error().message, testing::Not(testing::HasSubstr("hush")));
  }
}

}  // namespace
}  // namespace zkp::io::curl
