#include "base/control_characters.h"

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

TEST(ControlCharacters, AreThoseOfUnicode) {
  EXPECT_EQ(control_character_bytes("\n."), 1);
  EXPECT_EQ(control_character_bytes("\x7f"), 1);
  EXPECT_EQ(control_character_bytes("\xc2\x80"), 2);
  EXPECT_EQ(control_character_bytes("\xc2\x9f"), 2);
  for (const char* text : {"", " ", "~", "\xc2\xa0", "\xc3\x80", "\xc2", "\xc2."}) {
    EXPECT_EQ(control_character_bytes(text), 0) << text;
  }
}

TEST(ControlCharacters, AreFoundAnywhere) {
  EXPECT_FALSE(has_control_characters("h\xc3\xa9llo"));
  EXPECT_TRUE(has_control_characters("hello\r"));
  EXPECT_TRUE(has_control_characters("hell\xc2\x9bo"));
}

}  // namespace
}  // namespace zkp::base
