#include "io/certificates/identity.h"

#include <gtest/gtest.h>

namespace zkp::io::certificates {
namespace {

TEST(Identity, TheUriNamesTheRoleAndTheId) {
  for (const Role role : {Role::coordinator, Role::gateway, Role::worker, Role::operator_}) {
    const Identity identity{.role = role, .id = "host_1.example-2"};
    const auto parsed = parse_uri(to_uri(identity));
    ASSERT_TRUE(parsed.ok()) << parsed.error().message;
    EXPECT_EQ(*parsed, identity);
  }
  EXPECT_EQ(to_uri({.role = Role::operator_, .id = "ann"}), "zkp://operator/ann");
}

TEST(Identity, AWorkersCertificateCanBeForAllIdsThatBeginAlike) {
  const Identity one{.role = Role::worker, .id = "worker-1"};
  EXPECT_TRUE(allows_id(one, "worker-1"));
  EXPECT_FALSE(allows_id(one, "worker-10"));
  EXPECT_FALSE(allows_id(one, "worker-"));
  const Identity all = parse_uri("zkp://worker/worker-*").value();
  EXPECT_TRUE(allows_id(all, "worker-1"));
  EXPECT_TRUE(allows_id(all, "worker-7d9f"));
  EXPECT_FALSE(allows_id(all, "worker"));
  EXPECT_FALSE(allows_id(all, "other-1"));
}

TEST(Identity, OtherTextsAreRejected) {
  const std::string too_long(65, 'a');
  for (const std::string& uri :
       {std::string(), std::string("zkp"), std::string("zkp://"), std::string("zkp://worker"),
        std::string("zkp://worker/"), std::string("zkp://worker/a/b"),
        std::string("zkp://worker/a b"), std::string("zkp://worker/a\n"),
        std::string("zkp://worker/a\0b", 16), std::string("zkp://worker/.a"),
        std::string("zkp://worker/-a"), std::string("zkp://Worker/a"),
        std::string("zkp://coordinator/a*"), std::string("zkp://worker/*"),
        std::string("zkp://worker/a*b"), std::string("zkp://admin/a"),
        std::string("https://worker/a"), std::string(" zkp://worker/a"),
        "zkp://worker/" + too_long}) {
    const auto parsed = parse_uri(uri);
    ASSERT_FALSE(parsed.ok()) << uri;
    EXPECT_EQ(parsed.error().code, base::ErrorCode::invalid_argument);
  }
}

}  // namespace
}  // namespace zkp::io::certificates
