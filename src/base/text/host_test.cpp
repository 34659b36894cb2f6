#include "base/text/host.h"

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

std::string parts_of(std::string_view text, std::optional<std::uint16_t> default_port = {}) {
  const auto parts = parse_host_port(text, default_port);
  if (!parts) return "none";
  return (parts->is_name ? "name " : "address ") + parts->host + " " + std::to_string(parts->port);
}

TEST(HostTest, SplitsHostsOfEveryKindFromTheirPorts) {
  EXPECT_EQ(parts_of("127.0.0.1:0"), "address 127.0.0.1 0");
  EXPECT_EQ(parts_of("[::1]:65535"), "address ::1 65535");
  EXPECT_EQ(parts_of("[fe80::1%eth0]:1"), "name fe80::1%eth0 1");
  EXPECT_EQ(parts_of("raft_1.example:7000"), "name raft_1.example 7000");
  EXPECT_EQ(parts_of("10.0.0.1.example:80"), "name 10.0.0.1.example 80");
  for (const char* text :
       {"", ":1", "::1:7000", "[]:1", "[a]:1", "[v1.a]:1", "[::1", "[::1%a", "[::1]x", "a]:1",
        "a:1x", "a:-1", "a:65536", "a:99999", "a b:1", "a/b:1", "user@a:1", "@a:1"}) {
    EXPECT_EQ(parts_of(text, 80), "none") << text;
  }
}

TEST(HostTest, APortMayBeMissingOnlyIfThereIsADefault) {
  for (const char* text : {"a", "a:", "[::1]"}) EXPECT_EQ(parts_of(text), "none") << text;
  EXPECT_EQ(parts_of("a:", 80), "name a 80");
  EXPECT_EQ(parts_of("[::1]", 80), "address ::1 80");
}

TEST(HostTest, OnlyLocalhostAndWholeAddressesAreLoopback) {
  for (const char* host : {"localhost", "127.0.0.1", "127.9.8.7", "[::1]", "[0:0::1]"}) {
    EXPECT_TRUE(is_loopback_host(host)) << host;
  }
  for (const char* host : {"", "[", "localhost.example", "127.0.0.1.example", "127.1", "0.0.0.0",
                           "0127.0.0.1", "[127.0.0.1]", "[::]", "::1"}) {
    EXPECT_FALSE(is_loopback_host(host)) << host;
  }
}

}  // namespace
}  // namespace zkp::base
