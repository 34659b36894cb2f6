#include "cluster/store/api_key.h"

#include <gtest/gtest.h>

namespace zkp::cluster::store {
namespace {

TEST(ApiKey, OnlyItsOwnTextMatches) {
  base::SeededRandom random(1);
  ApiKey key, other;
  const std::string text = issue_api_key(key, random);
  const std::string other_text = issue_api_key(other, random);
  const auto sent = parse_api_key(text);
  ASSERT_TRUE(sent);
  EXPECT_TRUE(sent->matches(key));
  EXPECT_FALSE(sent->matches(other));
  // This text combines the id of one key with the secret of another.
  const auto mixed = parse_api_key(text.substr(0, 21) + other_text.substr(21));
  ASSERT_TRUE(mixed);
  EXPECT_EQ(mixed->id, key.id);
  EXPECT_FALSE(mixed->matches(key));
  EXPECT_FALSE(mixed->matches(other));
}

TEST(ApiKey, RejectsOtherTexts) {
  base::SeededRandom random(1);
  ApiKey key;
  const std::string text = issue_api_key(key, random);
  std::string upper = text, shifted = text;
  upper.back() = 'A';
  std::swap(shifted[20], shifted[21]);
  for (const std::string& wrong :
       {std::string(), std::string("zkp_"), text + "0", text.substr(0, text.size() - 1), upper,
        shifted, "ZKP" + text.substr(3), std::string(text.size(), '_')}) {
    EXPECT_FALSE(parse_api_key(wrong)) << wrong;
  }
}

TEST(ApiKey, LabelsCannotControlATerminal) {
  for (const std::string& label :
       {std::string(), std::string("Zoë's server"), std::string(100, 'x')}) {
    EXPECT_TRUE(is_label(label)) << label;
  }
  for (const std::string& text :
       {std::string("\x1b[2J"), std::string("a\nb"), std::string("\0", 1), std::string("\x7f"),
        std::string("\xc2\x9b"
                    "2J"),
        std::string(101, 'x')}) {
    EXPECT_FALSE(is_label(text)) << text;
  }
}

TEST(ApiKey, RolesHaveNames) {
  for (const Role role : {Role::read, Role::submit, Role::register_circuits, Role::admin}) {
    EXPECT_EQ(parse_role(name_of(role)).value(), role);
  }
  EXPECT_EQ(parse_role("root").error().code, base::ErrorCode::invalid_argument);
}

}  // namespace
}  // namespace zkp::cluster::store
